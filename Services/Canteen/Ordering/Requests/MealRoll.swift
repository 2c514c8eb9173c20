import Directory
import Foundation
import Kernel
import Postgres

/// The pupils who eat with some classes on a day, past or future. Each pupil is on the roll of one class, as `DiningPlace` says.
struct MealRoll: Sendable {
    private struct Seat: Sendable {
        let pupil: UUID
        let schoolClass: UUID
        let isComing: Bool
        let isByStay: Bool
    }

    let school: UUID
    let day: Day
    let classes: [ClassRecord]
    /// The pupils by class and surname. Their records name their present classes.
    let pupils: [ChildRecord]
    /// Each pupil's class on the day.
    let classOf: [UUID: ClassRecord]
    /// The pupils whose stay in their class has not begun yet.
    let coming: Set<UUID>
    /// The pupils who finish the day with a class on whose list they are no longer.
    let finishing: Set<UUID>

    /// Reads the roll of some classes of a school.
    init(of classes: [ClassRecord], at school: UUID, on day: Day, in tx: borrowing Transaction) throws {
        let seats: [Seat] = try Self.seats(at: school, where: "s.class_id = any(\(classes.map(\.id)))", on: day, in: tx)
        // A school's pupils are read together far cheaper than one by one.
        let present: [ChildRecord] = try classes.count > 1 ? Directory.pupils(ofSchool: school, in: tx) : []
        try self.init(seats, of: classes, at: school, on: day, present: present, others: [], in: tx)
    }

    /// Reads the roll of a whole school, with the classes that have ended since the day, and with the pupils who have no class.
    init(ofSchool school: UUID, on day: Day, in tx: borrowing Transaction) throws {
        let seats: [Seat] = try Self.seats(at: school, where: "true", on: day, in: tx)
        let current: [ClassRecord] = try Directory.classes(ofSchool: school, in: tx)
        let known: Set<UUID> = Set(current.map(\.id))
        let ended: [ClassRecord] = try Directory.classes(Set(seats.map(\.schoolClass)).subtracting(known).sorted(), in: tx)
        let present: [ChildRecord] = try Directory.pupils(ofSchool: school, in: tx)
        // The family of a pupil without a class can still order for him.
        let classless: [ChildRecord] = present.filter { pupil in pupil.classID.map(known.contains) != true }
        let classes: [ClassRecord] = (current + ended).sorted { $0.name < $1.name }
        try self.init(seats, of: classes, at: school, on: day, present: present, others: classless, in: tx)
    }

    /// - Parameters:
    ///   - present: These pupils are read already, and serve each class that has the same pupils today.
    ///   - others: These pupils are appended, unless they are in one of the classes.
    private init(
        _ seats: [Seat], of classes: [ClassRecord], at school: UUID, on day: Day, present: [ChildRecord], others: [ChildRecord],
        in tx: borrowing Transaction
    ) throws {
        let records: [UUID: ClassRecord] = Dictionary(classes.map { ($0.id, $0) }) { $1 }
        let classOf: [UUID: ClassRecord] = seats.reduce(into: [:]) { $0[$1.pupil] = records[$1.schoolClass] }
        let then: [UUID?: [UUID]] = Dictionary(grouping: classOf.keys) { classOf[$0]?.id }
        let today: [UUID?: [ChildRecord]] = Dictionary(grouping: present, by: \.classID)
        let unchanged: [UUID?: [ChildRecord]] = today.filter { id, pupils in Set(pupils.map(\.id)) == Set(then[id] ?? []) }
        let rest: [ChildRecord] = try Directory.childrenBySurname(then.filter { unchanged[$0.key] == nil }.flatMap(\.value), in: tx)
        let byClass: [UUID?: [ChildRecord]] = unchanged.merging(Dictionary(grouping: rest) { classOf[$0.id]?.id }) { $1 }
        self.school = school
        self.day = day
        self.classes = classes
        self.classOf = classOf
        pupils = classes.flatMap { byClass[$0.id] ?? [] } + others.filter { classOf[$0.id] == nil }
        coming = Set(seats.filter(\.isComing).map(\.pupil))
        finishing = Set(classOf.keys).subtracting(seats.filter(\.isByStay).map(\.pupil))
    }

    /// - Parameter condition: This chooses among the places `s` by their class.
    private static func seats(at school: UUID, where condition: SQL, on day: Day, in tx: borrowing Transaction) throws -> [Seat] {
        let rows: [(UUID, UUID, Bool, Bool)] = try tx.rows(
            """
            select seat.person_id, seat.class_id, seat.is_coming, not seat.is_finishing from (
                select * from \(Directory.places(at: "\(school)", on: "\(day)")) s where \(condition) offset 0
            ) seat
            where case when exists (select from \(Directory.places(of: "seat.person_id", on: "\(day)")) p where p.is_finishing offset 0)
                then seat.class_id = (select class_id from \(DiningPlace.row(of: "seat.person_id", on: "\(day)")) place) else true end
            """, as: UUID.self, UUID.self, Bool.self, Bool.self)
        return rows.map { Seat(pupil: $0.0, schoolClass: $0.1, isComing: $0.2, isByStay: $0.3) }
    }
}
