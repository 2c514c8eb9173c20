import Foundation
import Kernel
import Web

/// The fields in which a family names its bank account. A request keeps them as one text, as programs send it.
enum FamilyBankInputs {
    private static let party = BankPartyInputs(isPerson: true)
    static let all: any Inputs = party.name.and(party.account, party.bic, party.bank, party.correspondent)

    /// The fields, none of which a browser demands: the cash desk needs none.
    static func fields(_ form: FormRenderer) -> [Field] {
        [party.name, party.account, party.bic, party.bank, party.correspondent].map { form.field($0.or("")) }
    }

    static func areSent(in reader: FormReader) -> Bool { reader.has(party.account) || reader.has(party.name) }

    /// Reads the details as the text that `BankParty(writtenAs:)` takes apart; nil with errors if they are invalid.
    static func text(in reader: FormReader, noting errors: inout FieldErrors) -> String? {
        let name: String? = reader.read(party.name, noting: &errors)
        let account: String? = reader.read(party.account, noting: &errors)
        let bic: String? = reader.read(party.bic, noting: &errors)
        let bank: String = reader.read(party.bank.or(""), noting: &errors) ?? ""
        let correspondent: String = reader.read(party.correspondent, noting: &errors) ?? ""
        guard let name, let account, let bic else { return nil }
        let unfit: String = reader.visit.tr("This account does not fit the BIC: a digit of one of them is mistyped.")
        if !CheckDigits.isAccount(account, at: bic) { errors[party.account] = unfit }
        if CheckDigits.isAtTreasury(account) { errors[party.account] = reader.visit.notAPersonsAccount }
        if !correspondent.isEmpty, !CheckDigits.isCorrespondent(correspondent, of: bic) {
            errors[party.correspondent] = unfit
        }
        return "\(name); счёт \(account); БИК \(bic)" + (correspondent.isEmpty ? "" : "; к/с \(correspondent)")
            + (bank.isEmpty ? "" : "; банк \(bank)")
    }
}

extension BankParty {
    /// Reads the details of a request. Of a free text it finds the accounts and the BIC, and leaves the rest empty.
    init(writtenAs text: String) {
        let plain: [String] = text.split { !($0.isASCII && $0.isNumber) }.map(String.init)
        let spaced: [String] = text.split { !($0.isASCII && $0.isNumber || $0.isWhitespace || $0 == "-") }
            .map { String($0.filter(\.isNumber)) }
        let numbers: [String] = plain + spaced
        let accounts: [String] = numbers.filter { $0.count == 20 }
        let named: [String] = text.components(separatedBy: "; счёт ")
        let banked: [String] = text.components(separatedBy: "; банк ")
        self.init(
            name: named.count == 2 ? named[0] : "", inn: "", kpp: "",
            account: accounts.first { !$0.hasPrefix("301") } ?? "", bank: banked.count == 2 ? banked[1] : "", city: "",
            bic: numbers.first { $0.count == 9 && $0.hasPrefix("04") } ?? "",
            correspondent: accounts.first { $0.hasPrefix("301") } ?? "")
    }
}
