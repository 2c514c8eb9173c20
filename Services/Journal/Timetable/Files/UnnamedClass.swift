import Foundation
import Kernel
import Tables

/// The name under which the preview asks for the class of a file that names none.
///
/// The school's answer is remembered by name, so the name follows from the cells: another class's file is asked anew.
enum UnnamedClass {
    private static let prefix = "unnamed "
    private static let root = UUID(uuid: (0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0))

    static func name(for sheets: [Sheet]) -> String {
        let cells: String = sheets.flatMap(\.rows).flatMap(\.cells).joined(separator: "\t")
        return prefix + UUID.derived(from: root, cells).text
    }

    static func isOne(_ name: String) -> Bool { name.hasPrefix(prefix) }
}

extension ClassTitle {
    /// Reads «Расписание 5А.xlsx» and «журнал_7б.csv».
    static func find(inFileName name: String) -> ClassName? {
        let title = String(name[..<(name.lastIndex(of: ".") ?? name.endIndex)])
        // A small letter is a class's only where it touches the number: «5а», but not «5 и 6».
        let raised: String = zip(" " + title, title).map { $0.isNumber ? $1.uppercased() : String($1) }.joined()
        return find(in: raised)
    }
}
