import Events
import Foundation
import Kernel
import Lists
import Messaging
import Postgres
import Web

/// A person whom an import adds, changes or omits, as shown in the preview.
struct ListedPerson: Sendable, Equatable {
    let name: PersonName
    let birthDate: Day?
    let className: ClassName?
    let roles: [Role]
    /// The children of a guardian.
    let children: [String]
    let gender: Gender?
    let contact: RosterContact
    /// The person's number in the school's lists; nil if it was generated here.
    let number: String?
    var admittedOn: Day?
    var address: String?

    /// Returns the first `count` pupils, guardians and staff members each among `ids`, in name order.
    static func first(_ count: Int, of ids: [UUID], in transaction: borrowing Transaction) throws -> [UUID] {
        try transaction.rows(
            """
            select id from (
                select id, kind, row_number() over (partition by kind order by \(SQL.nameOrder(of: "person")), id) as place
                from person where id = any(\(ids))
            ) as listed where place <= \(count) order by kind <> 'pupil', kind, place
            """, as: UUID.self)
    }

    static func read(_ ids: [UUID], at school: UUID, in transaction: borrowing Transaction) throws -> [UUID: ListedPerson] {
        let people = try transaction.records(
            """
            select p.id, p.surname, p.given_name, p.patronymic, p.birth_on, k.grade, k.letter, p.gender, t.phone, t.email,
                \(ListNumbers.number(at: [school])) as roster_number,
                case when u.school_id = \(school) then \(PupilDates.admission) end as admitted_on,
                (select b.address from book_entry b where b.person_id = p.id and b.school_id = \(school)) as address,
                coalesce((select array_agg(distinct r.role order by r.role) from role_held r
                    where r.person_id = p.id and r.school_id = \(school) and not r.ended), '{}') as roles,
                coalesce((select array_agg(c.surname || ' ' || c.given_name order by \(SQL.nameOrder(of: "c")))
                    from guardianship g join person c on c.id = g.child_id join pupil v on v.person_id = c.id
                    where g.guardian_id = p.id and v.school_id = \(school) and not g.ended), '{}') as children
            from person p left join pupil u on u.person_id = p.id left join class k on k.id = u.class_id
                left join contact t on t.person_id = p.id
            where p.id = any(\(ids))
            """
        ) { row in
            let person = try ListedPerson(
                name: row.name(), birthDate: row["birth_on"], className: row.optionalClassName(), roles: row.roles(),
                children: row["children"], gender: row["gender", as: String?.self].flatMap(Gender.init(rawValue:)),
                contact: RosterContact(phone: row["phone"], email: row["email"]),
                number: row["roster_number", as: String?.self].flatMap { MadeNumber.isOne($0) ? nil : $0 },
                admittedOn: row["admitted_on"], address: row["address"])
            return (try row["id", as: UUID.self], person)
        }
        return Dictionary(people, uniquingKeysWith: { first, _ in first })
    }
}

/// The preview of a list: imports it in a transaction that is rolled back.
struct TriedList: Sendable {
    let report: ImportRoster.Report
    let classes: [ClassName]
    /// The first ``shown`` new people of each kind; `changed` likewise has the changed ones, before and after.
    let added: [ListedPerson]
    let changed: [(was: ListedPerson, now: ListedPerson)]
    /// Pupils of the school whom the list does not have.
    let missing: [ListedPerson]
    /// How many pupils the school has now.
    let pupils: Int

    /// How many pupils, guardians and staff members each the preview lists.
    static let shown = 100
    /// How many of the people who would leave the preview names.
    static let named = 200

    /// Previews an import. The list is always treated as complete, to find who is missing from it.
    static func run(
        _ list: ImportRoster, of school: UUID, for visit: Visit? = nil, _ database: Database, _ outbox: Outbox
    ) async throws -> TriedList {
        var list = list
        list.isComplete = true
        let trial = list
        let found = try await database.dryRun { transaction -> Found in
            if let visit { try transaction.allowTime(for: visit) }
            let pupils =
                try transaction.first(
                    "select count(class_id) from pupil where school_id = \(school) and not ended", as: Int.self) ?? 0
            let (report, trace) = try trial.run(in: transaction, outbox)
            let added = try ListedPerson.first(shown, of: trace.added, in: transaction)
            let changed = try ListedPerson.first(shown, of: trace.changed, in: transaction)
            let ended = Array(trace.ended.prefix(named))
            let after = try ListedPerson.read(added + changed + ended, at: school, in: transaction)
            return Found(
                report: report, classes: trace.classes, added: added.compactMap { after[$0] }, changed: changed,
                after: after,
                missing: ended.compactMap { after[$0] }.sortedByName { NameOrder($0.name) }, pupils: pupils)
        }
        let before = try await database.read { try ListedPerson.read(found.changed, at: school, in: $0) }
        return TriedList(
            report: found.report, classes: found.classes, added: found.added,
            changed: found.changed.compactMap { id in before[id].flatMap { was in found.after[id].map { (was, $0) } } },
            missing: found.missing,
            pupils: found.pupils)
    }

    /// What the dry run has found.
    private struct Found: Sendable {
        let report: ImportRoster.Report
        let classes: [ClassName]
        let added: [ListedPerson]
        let changed: [UUID]
        let after: [UUID: ListedPerson]
        let missing: [ListedPerson]
        let pupils: Int
    }
}

/// Imports a previewed list, unless many pupils would leave and their number was not typed.
struct TakeList: Sendable {
    let school: UUID
    let list: ImportRoster
    /// How many pupils would leave, as it was typed; nil when the list is not said to be complete.
    let leaving: Int?

    enum Refused: Error, Equatable {
        /// More than a quarter of the school would leave: the number must be typed.
        case confirm(Int)
    }

    /// Whether more than a quarter of the school's pupils would leave.
    static func isMany(_ leaving: Int, of pupils: Int) -> Bool { leaving * 4 > pupils }

    /// Imports the list and returns the report.
    ///
    /// - Parameter counted: called with the number of people processed, to show progress.
    func run(
        in transaction: borrowing Transaction, _ outbox: Outbox, counted: @escaping @Sendable (Int) -> Void
    ) throws -> ImportRoster.Report {
        let pupils = try transaction.first("select count(class_id) from pupil where school_id = \(school) and not ended", as: Int.self) ?? 0
        var list = list
        list.counted = counted
        // In small steps, so that whoever waits sees them.
        list.batch = 250
        let (report, _) = try list.run(in: transaction, outbox)
        if Self.isMany(report.pupils.ended, of: pupils), leaving != report.pupils.ended { throw Refused.confirm(report.pupils.ended) }
        return report
    }
}
