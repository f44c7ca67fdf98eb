package quorumbook.repl.grading.table;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.SheetVisibility;
import org.jspecify.annotations.Nullable;

/** The sheets of an Excel file, as text cells. */
final class XlsxSheets {
    private static final ReadingOptions WITH_FORMATS =
            new ReadingOptions(/* withCellFormat= */ true, /* cellInErrorIfParseError= */ false);

    /** Excel's precision. Further digits are rounding errors of binary fractions. */
    private static final MathContext DIGITS = new MathContext(15);

    private XlsxSheets() {}

    /** Reads all sheets, the visible sheets first. {@code maxBytes} limits the size of the unpacked content. */
    static List<Sheet> of(byte[] bytes, int maxBytes) throws IOException {
        try {
            if (unpacksWithin(bytes, maxBytes)) {
                try (ReadableWorkbook workbook = new ReadableWorkbook(new ByteArrayInputStream(bytes), WITH_FORMATS)) {
                    List<Sheet> sheets = new ArrayList<>();
                    for (var sheet : workbook.getSheets()
                            .sorted(Comparator.comparing(each -> each.getVisibility() != SheetVisibility.VISIBLE))
                            .toList()) {
                        sheets.add(new Sheet(sheet.getName(), "", rows(sheet), Optional.empty()));
                    }
                    return sheets;
                }
            }
        } catch (IOException | RuntimeException e) {
            throw new IOException("it is no .xlsx file, or it is damaged or has a password. Save it as CSV", e);
        }
        throw new IOException("it holds more than %d MiB. Save it as CSV".formatted(maxBytes >> 20));
    }

    /** The non-empty rows, padded to the same number of cells, as in a sheet that is saved as CSV. */
    private static List<Row> rows(org.dhatim.fastexcel.reader.Sheet sheet) throws IOException {
        List<Row> rows;
        try (var stored = sheet.openStream()) {
            rows = stored.map(row -> new Row(
                            row.getRowNum(), row.stream().map(XlsxSheets::text).toList()))
                    .filter(Row::hasText)
                    .toList();
        }
        int width = rows.stream().mapToInt(row -> row.cells().size()).max().orElse(0);
        return rows.stream()
                .map(row -> new Row(
                        row.line(),
                        IntStream.range(0, width).mapToObj(row::cell).toList()))
                .toList();
    }

    private static boolean unpacksWithin(byte[] bytes, int maxBytes) throws IOException {
        try (ZipFile zip = ZipFile.builder()
                .setSeekableByteChannel(new SeekableInMemoryByteChannel(bytes))
                .get()) {
            int left = maxBytes;
            for (var entries = zip.getEntries(); left >= 0 && entries.hasMoreElements(); ) {
                try (InputStream in = zip.getInputStream(entries.nextElement())) {
                    left -= in.readNBytes(left + 1).length;
                }
            }
            return left >= 0;
        }
    }

    private static String text(@Nullable Cell cell) {
        if (cell == null) {
            return "";
        }
        if (cell.getValue() instanceof BigDecimal number) {
            return formatNumber(number.round(DIGITS), Objects.requireNonNullElse(cell.getDataFormatString(), ""));
        }
        // Some programs store a formula without its result. Such a cell must not be read as empty.
        boolean lacksResult = cell.getFormula() != null && cell.getValue() == null;
        return lacksResult ? "=" + cell.getFormula() : cell.getText();
    }

    /**
     * Formats a number without an exponent, and with the leading zeros or the percent sign of its format. A long student id may be stored
     * as 2.021001E6, the id 0031001 as 31001, and 85% as 0.85.
     */
    private static String formatNumber(BigDecimal number, String format) {
        if (format.endsWith("%")) {
            return number.movePointRight(2).stripTrailingZeros().toPlainString() + "%";
        }
        String plain = number.stripTrailingZeros().toPlainString();
        return format.matches("0+") ? "0".repeat(Math.max(0, format.length() - plain.length())) + plain : plain;
    }
}
