import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A course that the school offers to pupils of some grades (TS-07, CO-1).
struct CourseOffer: Sendable, Equatable {
    enum Kind: String, Sendable, CaseIterable {
        case supplementary, elective, exam

        /// What a page calls it.
        func text(_ visit: Visit) -> String {
            switch self {
            case .supplementary: visit.tr("Supplementary education")
            case .elective: visit.tr("Elective course")
            case .exam: visit.tr("Preparation for exams")
            }
        }
    }

    /// When it is studied; a pupil chooses one of them (TS-08).
    struct Period: Sendable, Equatable {
        let id: UUID
        let from: Day
        let until: Day
        /// Since when it is decided whether there are enough pupils.
        let decided: Date?
        /// Who learns there, once there are.
        let groupID: UUID?

        func meets(_ other: Period) -> Bool { from <= other.until && other.from <= until }

        /// Whether somebody could still come to it.
        func isOpen(on day: Day) -> Bool { (decided == nil || groupID != nil) && day <= until }

        /// `11 января – 31 мая`.
        func text(_ visit: Visit) -> String { visit.format.days(from, until) }
    }

    let id: UUID
    let schoolID: UUID
    let kind: Kind
    let title: String
    let about: String
    /// Empty for everybody.
    let grades: [Int]
    let teacherID: UUID
    let times: [WeeklyTime]
    /// With fewer pupils it does not open.
    let smallest: Int
    let largest: Int
    /// When pupils sign up.
    let opens: Date
    let closes: Date
    let hasEnded: Bool
    let periods: [Period]

    static let longestTitle = 80
    static let longestAbout = 1000
    static let most = 500

    var address: String { "/journal/course-offers/\(id.text)" }
    /// Where a pupil chooses it.
    var choosing: String { "/journal/courses/\(id.text)" }

    func isOpen(at now: Date) -> Bool { !hasEnded && opens <= now && now < closes }

    func isFor(_ pupil: ChildRecord) -> Bool {
        guard !pupil.hasLeft, pupil.schoolID == schoolID, let grade = pupil.className?.grade else { return false }
        return grades.isEmpty || grades.contains(grade)
    }

    /// Whether a pupil would have to be at both at once.
    func meets(_ other: CourseOffer) -> WeeklyTime? { times.first { time in other.times.contains(where: time.meets) } }

    // MARK: - Said

    /// `запись до 10 января, 20:00`.
    func window(_ visit: Visit) -> String {
        func text(_ moment: Date) -> String {
            visit.format.date(visit.zone.day(of: moment), thisYear: visit.today.year) + ", " + visit.format.time(moment)
        }
        if visit.now < opens { return visit.tr("sign-up from %@", text(opens)) }
        return isOpen(at: visit.now) ? visit.tr("sign-up until %@", text(closes)) : visit.tr("the sign-up is over")
    }

    /// `Для 9–11 классов`; nil for everybody.
    func audience(_ visit: Visit) -> String? { grades.isEmpty ? nil : visit.tr("grades %@", GradeRange.text(grades)) }

    // MARK: - Kept

    /// One change of a school's courses at a time: so it is the database that gives the last place to one pupil (CO-6).
    static func lock(_ school: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute("select pg_advisory_xact_lock(hashtext('course'), hashtext(\(school.text)))")
    }

    /// By the end of the sign-up.
    static func found(_ condition: SQL, in transaction: borrowing Transaction) throws -> [CourseOffer] {
        let rows = try transaction.rows(
            """
            select id, school_id, kind, title, about, grades, teacher_id, times, smallest, largest, opens_at, closes_at, ended
            from course_offer where \(condition) order by closes_at, title, id
            """, as: UUID.self, UUID.self, String.self, String.self, String.self, [Int].self, UUID.self, JSON<[WeeklyTime]>.self, Int.self,
            Int.self, Date.self, Date.self, Bool.self)
        let periods = Dictionary(
            grouping: try transaction.rows(
                """
                select offer_id, id, from_on, until_on, decided_at, group_id from course_period
                where offer_id = any(\(rows.map(\.0))) order by from_on, until_on, id
                """, as: UUID.self, UUID.self, Day.self, Day.self, Date?.self, UUID?.self), by: \.0)
        return rows.compactMap { row in
            Kind(rawValue: row.2).map { kind in
                CourseOffer(
                    id: row.0, schoolID: row.1, kind: kind, title: row.3, about: row.4, grades: row.5, teacherID: row.6, times: row.7.value,
                    smallest: row.8, largest: row.9, opens: row.10, closes: row.11, hasEnded: row.12,
                    periods: (periods[row.0] ?? []).map { Period(id: $0.1, from: $0.2, until: $0.3, decided: $0.4, groupID: $0.5) })
            }
        }
    }

    static func find(_ id: UUID, in transaction: borrowing Transaction) throws -> CourseOffer? {
        try found("id = \(id)", in: transaction).first
    }

    /// The one that a path names.
    static func named(_ visit: Visit, in transaction: borrowing Transaction) throws -> CourseOffer {
        guard let offer = try find(try visit.uuid("offer"), in: transaction) else { throw Problem.notFound }
        return offer
    }

    // MARK: - Who may

    /// Whoever teaches it reads who comes to him, as long as he works there; the others need a right over the school.
    static let readable = RouteSubject.resolved { visit, transaction in
        guard let offer = try find(try visit.uuid("offer"), in: transaction) else { return nil }
        let isOwn =
            try offer.teacherID == visit.viewer.personID
            && Directory.workplaces(of: visit.viewer, .seeGroups, in: transaction).contains(offer.schoolID)
        return isOwn ? Subject.anySchool : Subject.school(offer.schoolID)
    }

    static let changeable = RouteSubject.resolved { visit, transaction in
        guard let offer = try find(try visit.uuid("offer"), in: transaction) else { return nil }
        return Subject.school(offer.schoolID)
    }
}
