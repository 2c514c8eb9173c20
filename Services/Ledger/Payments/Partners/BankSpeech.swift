import Kernel

/// Sberbank's payment protocol: `ACTION=check|payment`, `ACCOUNT`, `AMOUNT`, `PAY_ID`, `PAY_DATE`.
struct BankSpeech: PartnerSpeech {
    func question(_ fields: [String: String], zone: SchoolZone) throws(PartnerRefusal) -> PartnerQuestion {
        guard let action = fields["action"] else { throw .incomplete }
        guard action == "check" || action == "payment" else { throw .unknownCommand }
        guard let account = fields["account"] else { throw .incomplete }
        if action == "check" { return .check(account: account) }
        guard let sum = fields["amount"], let number = fields["pay_id"], let dated = fields["pay_date"] else {
            throw .incomplete
        }
        let own = try PartnerWords.number(number)
        guard let day = PartnerWords.date(dated, .dotted) else { throw .badDate }
        return .pay(PartnerPay(number: own, account: account, amount: PartnerWords.amount(sum), dated: dated, day: day))
    }

    func document(_ answer: PartnerAnswer, to fields: [String: String], zone: SchoolZone, codes: [String: Int]) -> Markup {
        switch answer {
        case .open(let balance):
            return Markup(
                "response",
                [Markup("CODE", "0"), Markup("MESSAGE", "OK")] + (balance.map { [Markup("BALANCE", "\($0)")] } ?? []))
        case .credited(let payment):
            // A repeat is told apart by its code, and has the number, date and sum of the first.
            let code = payment.isRepeat ? Self.repeated(codes) : 0
            return Markup(
                "response",
                [
                    Markup("CODE", "\(code)"), Markup("MESSAGE", payment.isRepeat ? "Платёж уже принят" : "OK"),
                    Markup("EXT_ID", "\(payment.ownNumber)"),
                    Markup("REG_DATE", PartnerWords.written(payment.at, "dd.MM.yyyy_HH:mm:ss", zone)),
                    Markup("AMOUNT", "\(payment.amount)"),
                ])
        case .cancelled:
            // The dialect has no word for it, and nobody asks in it.
            return Markup("response", [Markup("CODE", "0"), Markup("MESSAGE", "OK")])
        case .refused(let refusal):
            return Markup(
                "response",
                [Markup("CODE", "\(Self.code(refusal, codes))"), Markup("MESSAGE", refusal.comment)])
        }
    }

    /// Returns a refusal's standard result code. We never send 7, a technical ban.
    ///
    /// The codes are from the annex of the bank's conditions for transfers («Описание протокола информационного
    /// взаимодействия», section 6).
    static func code(_ refusal: PartnerRefusal) -> Int {
        switch refusal {
        case .temporary: 1
        case .unknownCommand, .incomplete: 2
        case .accountNotFound: 3
        case .accountFormat: 4
        case .accountClosed: 5
        case .badNumber: 6
        case .badAmount: 9
        case .tooSmall: 10
        case .tooLarge: 11
        case .badDate: 12
        case .differs, .paymentNotFound, .cancelled, .notCancellable: Self.other
        }
    }

    /// The annex's code for a repeated payment, which is already on the account.
    static let repeated = 8
    /// The code for any other refusal, which the message explains.
    private static let other = 300

    static func repeated(_ codes: [String: Int]) -> Int { codes[PartnerCodes.repeated] ?? repeated }

    /// Returns a refusal's code under the partner's contract, but never one that means the money is on the account.
    static func code(_ refusal: PartnerRefusal, _ codes: [String: Int]) -> Int {
        let code = codes[refusal.rawValue] ?? code(refusal)
        return code == 0 || code == repeated(codes) ? other : code
    }
}
