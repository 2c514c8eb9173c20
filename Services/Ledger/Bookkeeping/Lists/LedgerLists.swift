import Tables

/// The tables that Ledger imports, with the headings that we, schools, banks and terminals give their columns.
enum LedgerLists {
    static let subsidies = TableKind(
        "subsidies",
        [
            .init("account", "лицевой счёт", "л/с", "идн", value: .number), .init("title", "название", "дотация", value: .line),
            .init("certificate", "справка", "номер справки", value: .line), .init("issuer", "кем выдана", value: .line),
            .init("valid_from", "действует с", "с", value: .day), .init("valid_until", "действует до", "действует по", "по", value: .day),
            .init(
                "pays_for", "на что", "назначение",
                value: .word([
                    ("collective", ["питаниекласса", "питаниесклассом", "горячеепитание"]), ("any", ["любоепитание", "любыепокупки"]),
                ])),
            .init("amount", "сумма", value: .decimal),
            .init(
                "every", "как часто", "периодичность",
                value: .word([
                    ("schoolDay", ["учебныйдень", "каждыйучебныйдень"]), ("month", ["месяц", "каждыймесяц"]),
                    ("once", ["разово", "одинраз"]),
                ])
            ),
        ])
    static let calendar = TableKind(
        "calendar",
        [
            .init("date", "дата", "день", value: .day),
            .init("works_as", "учимся как", "как учимся", "день недели", value: .weekday),
            .init("name", "название", "причина"),
        ])
    /// The column that tells a bank statement's rows from a settlement file's, also once stored for a preview.
    static let statementNumberKey = "statement_number"
    /// The columns that only a bank statement's rows have. A settlement file's own column of payers is not read.
    static let statementDayKey = "statement_dated"
    static let statementPayerKey = "statement_payer"
    static let statementPurposeKey = "statement_purpose"
    static let statementPayeeKey: String = "statement_payee"
    static let statementFactKey: String = "statement_fact"
    /// A register of payments. Its days come with times, which ``PartnerRegister`` reads itself.
    static let register = TableKind(
        "register",
        [
            .init("txn_id", "номер платежа", "№ платежа", "номер операции", "id операции", value: .number, isRequired: true),
            .init(statementNumberKey, "номер документа в выписке", value: .number, gives: ["txn_id"]),
            .init("date", "дата", "дата платежа", "дата операции", value: .line, isRequired: true),
            .init("account", "лицевой счёт", "л/с", "номер лицевого счёта", value: .number, isRequired: true),
            .init("sum", "сумма", "сумма платежа", "сумма, руб.", value: .decimal, isRequired: true),
            .init(statementDayKey, "составлен по выписке", value: .line),
            .init(statementPayerKey, "кто платил по выписке", value: .line),
            .init(statementPurposeKey, "за что по выписке", value: .line),
            .init(statementPayeeKey, "кому по выписке", value: .line),
            .init(statementFactKey, "сведения выписки", value: .line),
        ])
}

extension LostZeros {
    /// Restores the leading zeros of a ten-digit account number that a spreadsheet has dropped.
    static func account(_ written: String) -> String { candidates(written).last ?? written }
}
