import Kernel

extension CardFormat {
    /// The formats offered when importing cards: every notation, and lowest byte first where readers write so.
    static let ofLists: [(value: String, format: CardFormat, english: String)] =
        CardNumber.Notation.allCases.map { ($0.rawValue, CardFormat(notation: $0), $0.english) } + [
            ("hex-reversed", CardFormat(notation: .hex, isReversed: true), "hexadecimal, lowest byte first: 4E61BC00"),
            ("dec-reversed", CardFormat(notation: .decimal, isReversed: true), "decimal, lowest byte first: 1315027968"),
        ]
}

extension CardNumber.Notation {
    /// The notation's English name, with the same example card for all; `ru.po` translates it.
    var english: String {
        switch self {
        case .hex: "hexadecimal: 00BC614E"
        case .hex12: "12 hexadecimal digits: 000000BC614E"
        case .decimal: "decimal without zeros: 12345678"
        case .dez8: "8 digits, DEZ 8: 12345678"
        case .dez10: "10 digits, DEZ 10: 0012345678"
        case .dez13: "13 digits: 0000012345678"
        case .dez14: "14 digits, DEZ 14: 00000012345678"
        case .fiveFive: "pair 5.5: 00188.24910"
        case .threeFiveA: "pair 3.5A: 000.24910"
        case .threeFiveB: "pair 3.5B: 000.24910"
        case .threeFiveC: "series and number, 3.5C: 188,24910"
        case .wiegand26: "Wiegand 26, bit by bit"
        case .wiegand34: "Wiegand 34, bit by bit"
        case .wiegand26Bytes: "Wiegand 26 as 4 bytes"
        case .wiegand34Bytes: "Wiegand 34 as 5 bytes"
        }
    }
}
