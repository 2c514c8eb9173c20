import Kernel
import Web

/// The field to which a card is held, or in which its number is typed.
struct CardNumberInput: ReadableInput, Inputs {
    let line: Input<String>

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
        do throws(CardNumberRefused) {
            let number = try CardNumber(written)
            // What a reader types in the Russian layout is printed on no card.
            return (number, written.contains { $0.isLetter && !$0.isASCII } ? number.text : written)
        } catch {
            errors[line] = reader.visit.tr(error.english)
            return nil
        }
    }

    /// A bank card's number is not shown again: nothing of it stays here.
    func field(in form: FormRenderer) -> Field {
        let shown = Self.isForPaying(form.text(line)) ? FormRenderer(for: form.visit, typed: nil, errors: form.errors) : form
        return shown.field(line, isFocused: true)
    }

    /// The long number on a bank card, with which one buys. No door reads it.
    private static func isForPaying(_ typed: String) -> Bool {
        let signs = typed.filter { !$0.isWhitespace && $0 != "-" }
        return (15...19).contains(signs.count) && signs.allSatisfy(\.isNumber)
    }
}
