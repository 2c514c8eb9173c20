import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A class in the list of a school's classes.
struct ListedClass: Sendable, Equatable {
    let id: UUID
    let name: ClassName
    let pupils: Int
    let girls: Int
    let teachers: [String]
    /// Whether the class has no pupils, no staff, and no pending transfer or order into it.
    let isIdle: Bool

    static func of(_ school: UUID, in transaction: borrowing Transaction) throws -> [ListedClass] {
        try transaction.records(
            """
            select c.id, c.grade, c.letter, (select count(*) from pupil u where u.class_id = c.id and not u.ended) as pupils,
                (select count(*) from pupil u
                    where u.class_id = c.id and not u.ended and (select gender from person where id = u.person_id) = 'female') as girls,
                coalesce((select array_agg(p.surname || ' ' || p.given_name || coalesce(' ' || p.patronymic, '')
                        order by \(SQL.nameOrder(of: "p")))
                    from role_held r join person p on p.id = r.person_id
                    where r.class_id = c.id and r.role = 'classTeacher' and not r.ended and not p.ended), '{}') as teachers,
                not exists (select from role_held r where r.class_id = c.id and not r.ended)
                    and not exists (select from transfer t where t.to_class_id = c.id and t.state = 'asked')
                    and not exists (select from order_line l where l.to_class_id = c.id and l.state = 'ahead') as is_free
            from class c where c.school_id = \(school) and not c.ended
            """
        ) { row in
            let pupils = try row["pupils", as: Int.self]
            let isFree = try row["is_free", as: Bool.self]
            return try ListedClass(
                id: row["id"], name: row.className(), pupils: pupils, girls: row["girls"], teachers: row["teachers"],
                isIdle: isFree && pupils == 0)
        }.sorted { $0.name < $1.name }
    }
}

/// Creates a class in a school, or reopens a closed one.
struct OpenClass: Sendable {
    let schoolID: UUID
    let name: ClassName

    /// Whether the class was created, reopened or already open.
    enum Outcome: Sendable, Equatable {
        case opened(UUID)
        case reopened(UUID)
        case known
    }

    /// Creates or reopens the class. Publishes no event: the caller does.
    ///
    /// - Throws: ``EntryRefused/gradeUnknown``.
    func run(in transaction: borrowing Transaction) throws -> Outcome {
        guard (1...12).contains(name.grade) else { throw EntryRefused.gradeUnknown }
        let proposed = UUID.v7()
        let changed = try transaction.first(
            """
            insert into class as c (id, school_id, grade, letter, building_id)
            values (\(proposed), \(schoolID), \(name.grade), \(name.letter),
                \(SchoolBuildings.ofNewClass(grade: name.grade, letter: name.letter, at: schoolID)))
            on conflict (school_id, grade, letter) do update set ended = false, version = c.version + 1
            where c.ended
            returning c.id
            """,
            as: UUID.self)
        switch changed {
        case proposed?: return .opened(proposed)
        case let id?: return .reopened(id)
        case nil: return .known
        }
    }
}

/// Opens a class at a user's request, writes the audit line and publishes the class.
struct EnterClass: Sendable {
    let schoolID: UUID
    let name: ClassName
    let by: UUID
    let now: Date

    /// - Throws: ``EntryRefused``.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws {
        switch try OpenClass(schoolID: schoolID, name: name).run(in: transaction) {
        case .known: throw EntryRefused.classKnown
        case .opened(let id), .reopened(let id):
            try Audit.note(.classOpened, by: by, school: schoolID, detail: ["class": name.description], at: now, in: transaction)
            try TouchedPeople(classes: [id]).publish(to: outbox, in: transaction)
        }
    }
}

/// Closes a class that has become empty or was opened by mistake.
struct CloseClass: Sendable {
    let schoolID: UUID
    let classID: UUID
    let by: UUID
    let now: Date

    /// - Throws: ``EntryRefused``.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws {
        // Whoever enters a pupil meanwhile waits for this row, by its foreign key.
        try transaction.execute("select from class where id = \(classID) for update")
        guard let found = try ListedClass.of(schoolID, in: transaction).first(where: { $0.id == classID }) else {
            throw EntryRefused.noSuchClass
        }
        guard found.isIdle else { throw EntryRefused.classNotEmpty }
        try transaction.execute("update class set ended = true, version = version + 1 where id = \(classID)")
        try Audit.note(.classClosed, by: by, school: schoolID, detail: ["class": found.name.description], at: now, in: transaction)
        try TouchedPeople(classes: [classID]).publish(to: outbox, in: transaction)
    }
}

extension SQL {
    /// A school's classes, to join with its pupils: `offset 0` has them read once, not looked up for each pupil.
    static func classes(of school: UUID) -> SQL { "(select id, grade, letter from class where school_id = \(school) offset 0)" }
}
