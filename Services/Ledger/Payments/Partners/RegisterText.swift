import Foundation
import Kernel

/// The text of a register's file: UTF-8, or windows-1251, which banks' programs in Russia write to this day.
enum RegisterText {
    /// Nil when it is no text at all: a spreadsheet, an archive, a picture.
    static func read(_ bytes: Data) -> String? {
        let text = String(validating: bytes, as: UTF8.self) ?? Windows1251.decode(bytes)
        guard let text, !text.unicodeScalars.contains(where: isForeign) else { return nil }
        // The byte 1A ends a text of old programs.
        return String(text.prefix { $0 != "\u{1a}" })
    }

    /// Nothing that a text has: control characters but for tabs and the ends of lines (and 1A, with which old programs end a file).
    private static func isForeign(_ scalar: Unicode.Scalar) -> Bool {
        scalar.value < 32 && ![9, 10, 13, 26].contains(scalar.value)
    }
}
