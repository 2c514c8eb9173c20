import Kernel
import Web

/// The field to which a card is held, or in which its number is typed.
struct CardNumberInput: ReadableInput, Inputs {
    /// What is meant by digits that may be decimal or hexadecimal.
    enum Digits: String, Sendable {
        /// Return the form with a question. Our pages send this; a client that sends nothing gets the usual notation.
        case ask
        case decimal, hexadecimal
    }

    let line: Input<String>
    let digits = Input.choice("digits", .tr("How it is written"), of: [Digits.ask, .decimal, .hexadecimal]).optional

    init(_ label: Phrase, hint: Phrase) {
        line = Input.line("number", label, maximumLength: 200, hint: hint).ifEmpty(.tr(CardNumberRefused.empty.english))
            .checked(.tr("This number is for paying and is not kept here. Hold the bank card to the reader.")) { text, _ in
                !Self.isForPaying(text)
            }
            .checked(.tr("Russian letters make this number ambiguous. Switch the keyboard to English and enter it again.")) { text, _ in
                CardNumber.readings(of: text).count < 2
            }
    }

    func value(in reader: FormReader, noting errors: inout FieldErrors) -> (number: CardNumber, written: String)? {
        guard let written = reader.read(line, noting: &errors) else { return nil }
        if let both = CardNumber.decimalAndHexadecimal(written), let meant = reader[digits] {
            switch meant {
            case .hexadecimal: return (both.hexadecimal, "0x" + both.hexadecimal.text)
            case .decimal:
                let usual = CardFormat(notation: both.decimal.mask.nonzeroBitCount == 24 ? .dez8 : .dez13)
                return (both.decimal, usual.write(both.decimal) ?? written)
            case .ask:
                errors[line] = reader.visit.tr("These digits can mean two different cards. Choose below how they are written.")
                return nil
            }
        }
        do throws(CardNumberRefused) {
            let number = try CardNumber(written)
            // What a reader types in the Russian layout is printed on no card.
            return (number, written.contains { $0.isLetter && !$0.isASCII } ? number.text : written)
        } catch {
            errors[line] = reader.visit.tr(error.english)
            return nil
        }
    }

    /// Renders the field, left empty if a bank card's payment number was typed, so that the number is not echoed.
    func field(in form: FormRenderer) -> Field {
        let shown = Self.isForPaying(form.text(line)) ? FormRenderer(for: form.visit, typed: nil, errors: form.errors) : form
        return shown.field(line, isFocused: true)
    }

    /// The question whether the digits that were typed are decimal; nil if they can be read in one way only.
    func question(in form: FormRenderer) -> Field? {
        guard CardNumber.decimalAndHexadecimal(form.text(line)) != nil else { return nil }
        let visit = form.visit
        return form.field(
            digits,
            among: [
                (.ask, visit.tr("choose")), (.decimal, visit.tr("in decimal, as printed on cards")),
                (.hexadecimal, visit.tr("in hexadecimal, as a reader sends it")),
            ])
    }

    /// Whether the text looks like a bank card's payment number, which no door reads.
    private static func isForPaying(_ typed: String) -> Bool {
        let signs = typed.filter { !$0.isWhitespace && $0 != "-" }
        return (15...19).contains(signs.count) && signs.allSatisfy(\.isNumber)
    }
}

extension Visit {
    /// Asks who is meant by a number that fits the cards of several people.
    func question(aboutCardsOf holders: [Reader]) -> String {
        let names = holders.map(name).sortedByName().joined(separator: "; ")
        return tr("This number fits two cards: %@. Whose is it? Find the person by name.", names)
    }
}
