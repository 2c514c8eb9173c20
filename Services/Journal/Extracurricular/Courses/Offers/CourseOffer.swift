import Directory
import Foundation
import JournalCore
import Kernel
import Postgres
import Web

/// A course that the school offers to pupils of some grades (TS-07, CO-1).
struct CourseOffer: Sendable, Equatable {
    enum Kind: String, Sendable, CaseIterable {
        case supplementary, elective, exam

        /// Returns the kind's localized name.
        func text(_ visit: Visit) -> String {
            switch self {
            case .supplementary: visit.tr("Supplementary education")
            case .elective: visit.tr("Elective course")
            case .exam: visit.tr("Preparation for exams")
            }
        }
    }

    /// A range of days in which the course is taught; a pupil chooses one period of the course (TS-08).
    struct Period: Sendable, Equatable {
        let id: UUID
        let from: Day
        let until: Day
        /// When it was decided whether the period has enough pupils; nil until then.
        let decided: Date?
        /// The period's group; nil until the course opens.
        let groupID: UUID?

        func meets(_ other: Period) -> Bool { from <= other.until && other.from <= until }

        /// Whether a pupil can still join the period.
        func isOpen(on day: Day) -> Bool { (decided == nil || groupID != nil) && day <= until }

        /// Returns the period's dates as text: `11 января – 31 мая`.
        func text(_ visit: Visit) -> String { visit.format.days(from, until) }
    }

    let id: UUID
    let schoolID: UUID
    let kind: Kind
    let title: String
    let about: String
    /// The school grades whose pupils may sign up; empty means all grades.
    let grades: [Int]
    let teacherID: UUID
    let times: [WeeklyTime]
    /// The minimum number of pupils; with fewer the course does not open.
    let smallest: Int
    let largest: Int
    /// When the sign-up opens.
    let opens: Date
    let closes: Date
    let hasEnded: Bool
    private(set) var periods: [Period]

    static let maximumTitleLength = 80
    static let maximumAboutLength = 1000
    static let maximumPupils = 500

    var address: String { Routes.address("/journal/course-offers/{offer}", id) }
    /// The URL of the page where a pupil signs up for the course.
    var choosing: String { Routes.address("/journal/courses/{offer}", id) }

    func isOpen(at now: Date) -> Bool { !hasEnded && opens <= now && now < closes }

    func isFor(_ pupil: ChildRecord) -> Bool {
        guard !pupil.hasLeft, pupil.schoolID == schoolID, let grade = pupil.className?.grade else { return false }
        return grades.isEmpty || grades.contains(grade)
    }

    /// Returns this course's first weekly time that overlaps with the other course; nil when none does.
    func meets(_ other: CourseOffer) -> WeeklyTime? { times.first { time in other.times.contains(where: time.meets) } }

    // MARK: - Said

    /// Returns the state of the sign-up window as text: `запись до 10 января, 20:00`.
    func window(_ visit: Visit) -> String {
        func text(_ moment: Date) -> String {
            visit.format.date(visit.zone.day(of: moment), thisYear: visit.today.year) + ", " + visit.format.time(moment)
        }
        if visit.now < opens { return visit.tr("sign-up from %@", text(opens)) }
        return isOpen(at: visit.now) ? visit.tr("sign-up until %@", text(closes)) : visit.tr("the sign-up is over")
    }

    /// Returns the course's grades as text (`Для 9–11 классов`); nil when it is open to all grades.
    func audience(_ visit: Visit) -> String? { grades.isEmpty ? nil : visit.tr("grades %@", GradeRange.text(grades)) }

    // MARK: - Kept

    /// Locks a school's courses until the transaction ends, so that only one pupil gets the last seat (CO-6).
    static func lock(_ school: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute("select pg_advisory_xact_lock(hashtext('course'), hashtext(\(school.text)))")
    }

    /// The courses that meet a condition, ordered by the end of their sign-up.
    static func found(_ condition: SQL, in transaction: borrowing Transaction) throws -> [CourseOffer] {
        var offers = try transaction.records(
            """
            select id, school_id, kind, title, about, grades, teacher_id, times, smallest, largest, opens_at, closes_at, ended
            from course_offer where \(condition) order by closes_at, title, id
            """
        ) { row -> CourseOffer? in
            guard let kind = try Kind(rawValue: row["kind"]) else { return nil }
            return try CourseOffer(
                id: row["id"], schoolID: row["school_id"], kind: kind, title: row["title"], about: row["about"], grades: row["grades"],
                teacherID: row["teacher_id"], times: row["times", as: JSON<[WeeklyTime]>.self].value, smallest: row["smallest"],
                largest: row["largest"], opens: row["opens_at"], closes: row["closes_at"], hasEnded: row["ended"], periods: [])
        }.compactMap(\.self)
        let periods = try transaction.records(
            """
            select offer_id, id, from_on, until_on, decided_at, group_id from course_period
            where offer_id = any(\(offers.map(\.id))) order by from_on, until_on, id
            """
        ) { row in try (offerID: row["offer_id", as: UUID.self], period: Period(row: row)) }
        let byOffer = Dictionary(grouping: periods, by: \.offerID)
        for index in offers.indices { offers[index].periods = byOffer[offers[index].id]?.map(\.period) ?? [] }
        return offers
    }

    static func find(_ id: UUID, in transaction: borrowing Transaction) throws -> CourseOffer? {
        try found("id = \(id)", in: transaction).first
    }

    /// The course in the request's path.
    static func named(_ visit: Visit, in transaction: borrowing Transaction) throws -> CourseOffer {
        guard let offer = try find(try visit.uuid("offer"), in: transaction) else { throw Problem.notFound }
        return offer
    }

    // MARK: - Who may

    /// Authorizes reading a course: its teacher while employed at the school, others by a right over the school.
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

extension CourseOffer.Period: Record {
    init(row: DatabaseRow) throws {
        try self.init(id: row["id"], from: row["from_on"], until: row["until_on"], decided: row["decided_at"], groupID: row["group_id"])
    }
}
