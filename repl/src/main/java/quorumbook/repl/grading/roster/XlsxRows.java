package quorumbook.repl.grading.roster;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.jspecify.annotations.Nullable;
import quorumbook.lessons.text.LimitedInput;

/** The sheets of an Excel file, as text cells. */
final class XlsxRows {
    private XlsxRows() {}

    /** @param maxBytes limits the file, and also its unpacked content */
    static List<List<Table.Row>> read(Path file, int maxBytes) throws IOException {
        byte[] bytes = LimitedInput.read(file, maxBytes);
        try {
            if (unpacksWithin(bytes, maxBytes)) {
                try (ReadableWorkbook workbook = new ReadableWorkbook(new ByteArrayInputStream(bytes))) {
                    List<List<Table.Row>> sheets = new ArrayList<>();
                    for (Sheet sheet : workbook.getSheets().toList()) {
                        sheets.add(rows(sheet));
                    }
                    return sheets;
                }
            }
        } catch (IOException | RuntimeException e) {
            throw new IOException("it is no .xlsx file, or it is damaged or has a password. Save it as CSV", e);
        }
        throw new IOException("it holds more than %d MiB. Save it as CSV".formatted(maxBytes >> 20));
    }

    private static List<Table.Row> rows(Sheet sheet) throws IOException {
        try (Stream<Row> rows = sheet.openStream()) {
            return rows.map(row -> new Table.Row(
                            row.getRowNum(), row.stream().map(XlsxRows::text).toList()))
                    .filter(Table.Row::hasText)
                    .toList();
        }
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

    /** A long student id may be stored as 2.021001E6. */
    private static String text(@Nullable Cell cell) {
        if (cell == null) {
            return "";
        }
        return cell.getType() == CellType.NUMBER
                ? cell.asNumber().stripTrailingZeros().toPlainString()
                : cell.getText();
    }
}
