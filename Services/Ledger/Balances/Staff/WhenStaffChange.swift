import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Opens an account for whoever gets a role at a school, and closes it with his last role. Its balance stays.
///
/// A person has one account however many schools he works at. It stays at its school while he works there.
/// Whoever has or had a pupil's account keeps that one, which his family sees, and gets no other.
enum WhenStaffChange {
    /// A queue of its own fetches the rights of those who were there before it.
    static let hearing = Hearing(
        queue: "ledger.staff",
        [.batch(RightsChanged.self) { heard, tx, outbox in try react(to: heard, in: tx, outbox, at: Date()) }])

    static func react(
        to heard: [Received<RightsChanged>], in tx: borrowing Transaction, _ outbox: Outbox, at now: Date
    ) throws {
        // Most of these people are parents, who cost one statement together.
        let holders: [UUID] = try tx.rows(
            """
            select person_id from meals_account where person_id = any(\(heard.map(\.event.personID))) and is_staff
            order by id for update
            """, as: UUID.self)
        var known: Set<UUID> = Set(holders)
        for one in heard where !one.event.roles.isEmpty || known.contains(one.event.personID) {
            try follow(one.event, version: one.version, in: tx, outbox, at: now)
            known.insert(one.event.personID)
        }
    }

    private static func follow(
        _ rights: RightsChanged, version: Int64, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date
    ) throws {
        let person: UUID = rights.personID
        let schools: [UUID] = try workplaces(rights, in: tx)
        if let known = try tx.account(of: person, at: now) {
            guard known.isStaff else { return }
            let school: UUID = schools.contains(known.schoolID) ? known.schoolID : schools.first ?? known.schoolID
            let isChanged: Bool = school != known.schoolID || known.isOpen == schools.isEmpty
            if school != known.schoolID {
                try tx.openBooks(of: school, version: 0, zone: .moscow, at: now)
                // `note_crossing` dates a move by the same clock as the account's movements.
                try tx.execute("select set_config('ledger.moved_at', \(String(now.timeIntervalSince1970)), true)")
            }
            let updated: Int = try tx.execute(
                """
                update meals_account m
                set school_id = b.school_id, supplier_id = b.supplier_id, time_zone = b.time_zone,
                    is_open = \(!schools.isEmpty), rights_version = \(version),
                    version = m.version + \(isChanged)::integer
                from school_books b
                where b.school_id = \(school) and m.id = \(known.id) and m.rights_version < \(version)
                """)
            guard updated > 0, isChanged else { return }
        } else {
            guard let school = schools.first else { return }
            try open(for: person, at: school, version: version, in: tx, now)
        }
        guard let account = try tx.account(of: person, at: now) else { return }
        try outbox.publish(AccountChanged(account: account.state), in: tx)
    }

    /// Returns the schools at which somebody works; only those with a canteen, if any has one.
    private static func workplaces(_ rights: RightsChanged, in tx: borrowing Transaction) throws -> [UUID] {
        let roles: [RoleHeld] = rights.ended ? [] : rights.roles.filter { Role.ofSchools.contains($0.role) }
        let all: [UUID] = Set(roles.map(\.schoolID)).sorted()
        let without: [UUID] = try Directory.schools(all, in: tx).filter { !$0.has(module: "canteen") }.map(\.id)
        let feeding: [UUID] = all.filter { !without.contains($0) }
        return feeding.isEmpty ? all : feeding
    }

    private static func open(
        for person: UUID, at school: UUID, version: Int64, in tx: borrowing Transaction, _ now: Date
    ) throws {
        let id: UUID = Account.id(of: person)
        try tx.openBooks(of: school, version: 0, zone: .moscow, at: now)
        try tx.execute(
            """
            insert into account (id, kind, school_id, person_id, opened_at)
            values (\(id), 'meals', \(school), \(person), \(now)) on conflict do nothing
            """)
        for draw in 0..<10 {
            let number: String = number(of: person, draw: draw)
            let opened: Int = try tx.execute(
                """
                insert into meals_account
                    (id, person_id, school_id, number, pupil_code, pupil_version, is_open, version, is_staff,
                        rights_version)
                values (\(id), \(person), \(school), \(number), \("S" + number), 0, true, 1, true, \(version))
                on conflict do nothing
                """)
            if opened == 1 { return }
        }
        throw NotYet("the account of \(person.text) is being opened by another copy")
    }

    /// Returns ten digits that follow from the person, so that restored books give him the same number again.
    ///
    /// The last digit is Luhn's plus five. It catches a slip as a pupil's does, and no pupil's number can be the same.
    /// - Parameter draw: 0, or the next if another member of staff has that number.
    static func number(of person: UUID, draw: Int) -> String {
        let drawn: Substring = UUID.derived(from: person, "ledger.staff number \(draw)").text.suffix(12)
        let digits = String(100_000_000 + (Int(drawn, radix: 16) ?? 0) % 900_000_000)
        var sum = 0
        for (place, digit) in digits.reversed().compactMap(\.wholeNumberValue).enumerated() {
            let value: Int = place.isMultiple(of: 2) ? digit * 2 : digit
            sum += value > 9 ? value - 9 : value
        }
        return digits + String((15 - sum % 10) % 10)
    }
}
