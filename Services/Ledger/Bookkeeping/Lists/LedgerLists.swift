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
    /// A register of payments. Its days come with times, which ``PartnerRegister`` reads itself.
    static let register = TableKind(
        "register",
        [
            .init("txn_id", "номер платежа", "№ платежа", "номер операции", "id операции", value: .number, isRequired: true),
            .init("date", "дата", "дата платежа", "дата операции", value: .line, isRequired: true),
            .init("account", "лицевой счёт", "л/с", "номер лицевого счёта", value: .number, isRequired: true),
            .init("sum", "сумма", "сумма платежа", "сумма, руб.", value: .decimal, isRequired: true),
        ])
}

extension LostZeros {
    /// Restores the leading zeros of a ten-digit account number that a spreadsheet has dropped.
    static func account(_ written: String) -> String { candidates(written).last ?? written }
}
