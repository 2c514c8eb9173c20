import Kernel
import Web

/// Narrows a list of the staff to one account, by its number or the pupil's code: Ledger knows no names (D-05).
struct AccountSearch: Sendable {
    static let input = Input.line("code", .tr("Account number or pupil code"), maximumLength: 40).assisted(type: "search").optional

    /// The typed number or code, without spaces; nil without a search.
    let code: String?

    init(for visit: Visit) { code = visit.query(Self.input)?.filter { !$0.isWhitespace } }

    /// Whether a row of this account stays in the list.
    func keeps(number: String, pupilCode: String) -> Bool {
        code.map { $0.groupedDigits == number || RussianTyping.latinSpellings(of: $0).contains(pupilCode) } ?? true
    }

    /// Renders the search field, with an error when nothing was found.
    func field(hasFound: Bool, _ visit: Visit) -> Field {
        let errors =
            code == nil || hasFound ? FieldErrors() : FieldErrors(Self.input, visit.tr("This list has nothing of such an account."))
        return FormRenderer(for: visit, typed: visit.queryReader.form, errors: errors).field(Self.input)
    }
}
