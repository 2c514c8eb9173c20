import Foundation
import Kernel

/// The number of a personal file: «К-42» (MV-1).
struct FileNumber: Sendable, Hashable, CustomStringConvertible {
    let letter: String
    let number: Int

    var description: String { "\(letter)-\(number)" }

    private static let lookalikes: [Character: Character] = [
        "A": "А", "B": "В", "C": "С", "E": "Е", "H": "Н", "K": "К", "M": "М", "O": "О", "P": "Р", "T": "Т", "X": "Х", "Y": "У",
    ]
}

extension FileNumber {
    /// Reads «К-41», «к 41», «№ К/041», «41-К», and «41» under the surname's letter. A Latin «K» is the Russian one, unless the surname is Latin.
    init?(_ written: String, surname: String) {
        let initial = surname.folded.first(where: \.isLetter)
        let letters = written.precomposedStringWithCanonicalMapping.filter(\.isLetter)
        let digits = written.split { !($0.isASCII && $0.isNumber) }
        guard letters.count <= 1, digits.count == 1, let number = digits.first.flatMap({ Int($0) }), (1...99_999).contains(number),
            var letter = (letters.first ?? initial)?.uppercased().first
        else { return nil }
        if initial?.isASCII != true { letter = Self.lookalikes[letter] ?? letter }
        self.init(letter: String(letter), number: number)
    }
}
