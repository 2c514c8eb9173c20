import ArgumentParser
import Kernel

/// The options with which a command says how cards are written.
struct CardFormatOptions: ParsableArguments {
    private static let notations = CardNumber.Notation.allCases.map(\.rawValue).joined(separator: ", ")

    @Option(help: "How cards are written: \(Self.notations).") var notation: String?
    @Option(help: "How many low bits of a card count: 24, 32, 40, 48 or 56.") var bits: Int?
    @Flag(help: "The lowest byte of a card is written first.") var reversed = false

    func validate() throws {
        if let notation, CardNumber.Notation(rawValue: notation.lowercased()) == nil {
            throw ValidationError("--notation is one of \(Self.notations)")
        }
        if let bits, !CardFormat.widths.contains(bits) { throw ValidationError("--bits is 24, 32, 40, 48 or 56") }
    }

    /// Returns the format that the options describe, with notation and bits from `usual` where they are not given.
    func format(over usual: CardFormat = CardFormat()) -> CardFormat {
        CardFormat(
            notation: notation.flatMap { CardNumber.Notation(rawValue: $0.lowercased()) } ?? usual.notation, bits: bits ?? usual.bits,
            isReversed: reversed)
    }
}
