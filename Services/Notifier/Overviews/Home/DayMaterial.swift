import Directory
import Events
import Foundation
import Kernel
import Postgres

/// What several children's days are told from: the same few statements, however many children there are.
struct DayMaterial: Sendable {
    struct Account: Sendable { let balance: Money; let held: Money; let limit: Money?; let spent: Money; let day: Day }

    /// What is known of one child beside his notices and his timetable.
    private struct Standing: Sendable {
        let account: Account?
        var purchases: [MoneyForecast.Purchase] = []
        let dues: [UnpaidDue]
        let absences: [WhenAbsenceIsTold.Lessons]
        let comingAbsence: Day?
        let representatives: [UUID]
    }

    let day: Day
    /// By child, what his guardians wanted to be told of, where the account has fallen below it.
    let thresholds: [UUID: Money]
    /// Prolongations that can still be refused, splits that wait for a parent's yes, and documents that end.
    let waitingNotices: [Notice]
    /// Newest first.
    private let notices: [UUID: [Notice]]
    /// Remarks and unexplained absences of the days before, newest first.
    private let earlier: [UUID: [Notice]]
    let lessons: LessonMaterial
    private let standings: [UUID: Standing]
    private let zones: [UUID: SchoolZone]
    private let modules: [UUID: ConnectedModules]
    /// The classes that learn outside their school's main building.
    let classesApart: Set<UUID>

    /// - Parameter lowSince: from which day on a low balance counts for `thresholds`, and a prolongation or document for `waitingNotices`;
    ///   from the day itself unless one is named.
    /// - Parameter looksBack: whether `earlier(of:)` is filled.
    /// - Parameter isPast: a child may have been in another class then, and his present one may have held other children.
    /// - Parameter readers: who get letters from it, which tell the topics of the days before too.
    init(
        of children: [ChildRecord], on day: Day, lowSince: Day? = nil, looksBack: Bool = false, isPast: Bool = false,
        lettersTo readers: [UUID] = [], in tx: borrowing Transaction
    ) throws {
        let ids = Array(Set(children.map(\.id)))
        self.day = day
        let told = try Notice.of(ids, on: day, lowSince: lowSince ?? day, looksBack: looksBack, in: tx)
        earlier = Dictionary(grouping: told.earlier, by: \.childID)
        notices = Dictionary(grouping: told.ofDay, by: \.childID)
        thresholds = told.thresholds
        waitingNotices = told.waiting
        standings = try Self.standings(of: ids, on: day, readers: readers, in: tx)
        let lessons = try LessonMaterial(
            of: children, on: day, isPast: isPast, topicsSince: readers.isEmpty ? nil : day - 7, in: tx)
        self.lessons = lessons
        let attended: [UUID] = children.map { lessons.itinerary(of: $0).school(of: $0, on: day) }
        let schools = try Directory.schools(Array(Set(children.map(\.schoolID) + attended)), in: tx)
        classesApart = Set(schools.flatMap(\.buildings).flatMap(\.classIDs))
        zones = Dictionary(schools.map { ($0.id, $0.zone) }, uniquingKeysWith: { first, _ in first })
        modules = Dictionary(schools.map { ($0.id, ConnectedModules($0.modules)) }, uniquingKeysWith: { first, _ in first })
    }

    private static func standings(of children: [UUID], on day: Day, readers: [UUID], in tx: borrowing Transaction)
        throws -> [UUID: Standing]
    {
        let rows = try tx.records(
            """
            with legal as materialized (
                select * from \(Directory.representatives) r where r.guardian_id = any(\(readers)))
            select wanted.id, array(select guardian_id from legal where child_id = wanted.id) as representatives,
                a.balance_kopecks, a.held_kopecks, a.daily_limit_kopecks, a.spent_kopecks, a.day,
                \(WhenAbsenceIsTold.noted(about: "wanted.id", on: day)) as absences,
                \(WhenAbsenceIsTold.firstNotedDay(about: "wanted.id", inWeekAfter: day)) as coming_absence,
                \(MealHabits.json(of: "wanted.id", upTo: day)) as habits,
                (select dues from child_dues where child_id = wanted.id) as dues
            from unnest(\(children)) as wanted (id) left join child_account a on a.child_id = wanted.id
            """
        ) { row -> (UUID, Standing, MealHabits) in
            let account = try row["balance_kopecks", as: Money?.self].map { balance in
                try Account(
                    balance: balance, held: row["held_kopecks"], limit: row["daily_limit_kopecks"], spent: row["spent_kopecks"],
                    day: row["day"])
            }
            let absences = try row["absences", as: JSON<[WhenAbsenceIsTold.Lessons]>?.self]?.value ?? []
            let standing = try Standing(
                account: account, dues: row["dues", as: JSON<[UnpaidDue]>?.self]?.value.filter { $0.isOwed(on: day) } ?? [],
                absences: absences, comingAbsence: row["coming_absence"], representatives: row["representatives"])
            return try (row["id"], standing, row["habits", as: JSON<MealHabits>.self].value)
        }
        var standings: [UUID: Standing] = [:]
        for (child, var standing, habits) in rows {
            standing.purchases = try habits.purchases(after: day, in: tx)
            standings[child] = standing
        }
        return standings
    }

    func notices(of child: UUID) -> [Notice] { notices[child] ?? [] }
    func earlier(of child: UUID) -> [Notice] { earlier[child] ?? [] }
    func absences(of child: UUID) -> [WhenAbsenceIsTold.Lessons] { standings[child]?.absences ?? [] }
    /// Those of the letters' readers who are a child's legal representatives.
    func representatives(of child: UUID) -> [UUID] { standings[child]?.representatives ?? [] }
    func comingAbsence(of child: UUID) -> Day? { standings[child]?.comingAbsence }

    func whatComes(to child: ChildRecord, for sharing: Sharing) -> WhatComes {
        WhatComes(child, for: sharing, modules(of: child.schoolID), from: lessons)
    }

    func account(of child: UUID) -> Account? { standings[child]?.account }
    func dues(of child: UUID) -> [UnpaidDue] { standings[child]?.dues ?? [] }
    /// How long the money on his account lasts; nil where the family has lately paid nothing.
    func forecast(of child: UUID) -> MoneyForecast? {
        guard let standing = standings[child], let account = standing.account else { return nil }
        return MoneyForecast(free: account.balance - account.held, purchases: standing.purchases, today: day)
    }
    /// Whether a notice's module is connected at the child's school, or at the one where he began the day.
    func tells(_ notice: Notice, of child: ChildRecord) -> Bool {
        [child.schoolID, lessons.itinerary(of: child).school(of: child, on: day)].contains { modules(of: $0).tells(notice) }
    }
    func zone(of school: UUID) -> SchoolZone { zones[school] ?? .moscow }
    func modules(of school: UUID) -> ConnectedModules { modules[school] ?? ConnectedModules([]) }
}
