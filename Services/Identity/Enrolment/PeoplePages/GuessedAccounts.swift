import Foundation
import Kernel
import Postgres

/// An account at which somebody guesses just now: how often and till when it waits; never from where, and nothing of what was typed.
struct GuessedAccount: Sendable, Equatable {
    let id: UUID
    let name: PersonName
    let login: String
    /// Wrong passwords in the running window, and codes of the second step, from browsers that are not known to be his.
    let passwords: Int
    let codes: Int
    /// Until when nobody but his own browsers comes in; nil when that is not so.
    let waitsUntil: Date?

    /// Those of the people of some schools, most guessed at first.
    static func read(_ schools: [UUID], now: Date, in transaction: borrowing Transaction) throws -> [GuessedAccount] {
        let (password, code) = (Guessing.Scope.account.limit.attempts, Guessing.Scope.factor.limit.attempts)
        return try transaction.records(
            """
            select p.id, p.surname, p.given_name, p.patronymic, l.name as login, coalesce(a.attempts, 0) as passwords, coalesce(f.attempts, 0) as codes,
                greatest(case when a.attempts > \(password) then a.window_ends_at end,
                         case when f.attempts > \(code) then f.window_ends_at end) as waits_until
            from login l join person p on p.id = l.person_id
                left join guess a on a.scope = 'account' and a.window_ends_at > \(now)
                    and a.subject = sha256(convert_to(l.name_key, 'UTF8'))
                left join guess f on f.scope = 'factor' and f.window_ends_at > \(now)
                    and f.subject = sha256(convert_to(p.id::text, 'UTF8'))
            where l.person_id = any(\(SchoolsOf.people(at: schools))) and (a.attempts > 0 or f.attempts > 0) and not p.ended
            order by greatest(coalesce(a.attempts, 0), coalesce(f.attempts, 0)) desc,
                \(SQL.nameOrder(of: "p")), p.id limit 200
            """
        ) { row in
            try GuessedAccount(
                id: row["id"], name: row.name(), login: row["login"], passwords: row["passwords"], codes: row["codes"],
                waitsUntil: row["waits_until"])
        }
    }
}

/// The owner stands before the curator and cannot come in from a browser of nobody's: what strangers did is forgotten.
struct ForgetGuesses: Sendable {
    let personID: UUID
    let by: UUID
    let now: Date

    func run(in transaction: borrowing Transaction) throws {
        guard let key = try transaction.first("select name_key from login where person_id = \(personID)", as: String.self) else { return }
        try Guessing.forgetAll(of: key, person: personID.text, in: transaction)
        try Audit.note(.guessesForgotten, by: by, about: personID, at: now, in: transaction)
    }
}
