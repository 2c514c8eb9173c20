import Postgres

/// Who pays or is paid, as a payment order names him.
struct BankParty: Codable, Sendable, Equatable {
    /// At the Treasury it includes the personal account: «УФК по г. Москве (ГБОУ Школа № 1, л/с 20736X12340)».
    let name: String
    /// Empty for a person who has given none.
    let inn: String
    /// The tax registration code (КПП); empty for a sole trader and for a person.
    let kpp: String
    let account: String
    let bank: String
    var city: String
    let bic: String
    /// The bank's correspondent account; empty for an account at the Bank of Russia.
    let correspondent: String
    /// The budget classification code (КБК) under which a payee at the Treasury takes the money; empty for others.
    var kbk = ""
    /// The code of the payee's municipality (ОКТМО), which goes with `kbk`.
    var oktmo = ""
}

extension BankParty: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            name: row["name"], inn: row["inn"], kpp: row["kpp"], account: row["account"], bank: row["bank"],
            city: row["city"], bic: row["bic"], correspondent: row["correspondent"], kbk: row["kbk"],
            oktmo: row["oktmo"])
    }
}
