package quorumbook.lessons.text;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Recognises, by their first bytes, the formats that people save under the name of a text file by mistake. */
final class FileFormat {
    private record Signature(String start, String name) {}

    private static final String ZIP = "PK\3\4";
    private static final List<Signature> SIGNATURES = List.of(
            new Signature("{\\rtf", "a rich text (RTF) document"),
            new Signature("%PDF-", "a PDF document"),
            new Signature("<!DOCTYPE html", "an HTML page"),
            new Signature("<!doctype html", "an HTML page"),
            new Signature("<html", "an HTML page"),
            new Signature("\320\317\21\340", "a Word or Excel 97-2003 document (.doc, .xls)"),
            new Signature(ZIP, "a zip archive"),
            new Signature("\37\213", "a gzip archive"),
            new Signature("7z\274\257", "a 7z archive"),
            new Signature("Rar!\32", "a RAR archive"),
            new Signature("\211PNG", "a PNG image"),
            new Signature("\377\330\377", "a JPEG image"),
            new Signature("\312\376\272\276", "a compiled Java class"),
            new Signature("bplist0", "a macOS property list or web archive"));

    /** Office documents are zip archives, so they are recognised by the names of their entries. */
    private static final List<Signature> ZIP_ENTRIES = List.of(
            new Signature("word/document.xml", "a Word document (.docx)"),
            new Signature("xl/workbook.xml", "an Excel workbook (.xlsx)"),
            new Signature("mimetypeapplication/vnd.oasis.opendocument", "an OpenDocument file (.odt, .ods)"),
            new Signature("Index/Document.iwa", "a Pages or Numbers document"));

    private FileFormat() {}

    /** The format's name with its article; empty if the bytes may be plain text. */
    static Optional<String> of(byte[] bytes) {
        String content = new String(bytes, StandardCharsets.ISO_8859_1);
        for (Signature entry : ZIP_ENTRIES) {
            if (content.startsWith(ZIP) && content.contains(entry.start())) {
                return Optional.of(entry.name());
            }
        }
        for (Signature signature : SIGNATURES) {
            if (content.startsWith(signature.start())) {
                return Optional.of(signature.name());
            }
        }
        return Optional.empty();
    }
}
