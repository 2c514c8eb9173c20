import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Decides whether the user may still edit a lesson.
///
/// In a closed period its teacher may not, and a correction needs a reason. If the school wants it, a lesson also
/// closes automatically after some days.
package struct LessonLock: Sendable {
    /// The form field for the reason why marks of a closed period are corrected.
    package static let correction = Input.line(
        "reason", .tr("Why it is corrected"), maximumLength: ResultEntry.longestReason, hint: .tr("Families and the pupil read it.")
    ).ifEmpty(.tr("Families know these marks: say why they are corrected."))

    private let visit: Visit
    private let period: PeriodLock
    /// The school's limit in days, if the lesson's age has closed it; otherwise nil.
    private let closedAfter: Int?
    private let isHead: Bool

    package init(_ visit: Visit, _ schoolClass: ClassRecord, _ calendar: SchoolCalendar, _ day: Day, in tx: borrowing Transaction) throws {
        let period = StudyPeriods(calendar, grade: schoolClass.name.grade, today: visit.today).period(on: day)
        let locks = try SchoolLocks(of: schoolClass.schoolID, years: [period.year], today: visit.today, in: tx)
        let rules = try AssessmentRules.of(school: schoolClass.schoolID, in: tx)
        try self.init(visit, schoolClass, day, in: period, locks, rules) {
            try Directory.decide(visit.viewer, .closePeriods, about: .schoolClass(schoolClass.id), on: visit.today, in: tx) == .allowed
        }
    }

    /// Creates the lock of a gradebook. Periods are closed for classes, so a club's meeting closes only while it is a pupil's subject.
    package init(_ visit: Visit, _ learners: Learners, _ day: Day, in tx: borrowing Transaction) throws {
        if let home = learners.home, learners.journal == nil {
            let period: StudyPeriods.Period = StudyPeriods(learners.timetable.calendar, grade: learners.grade, today: visit.today)
                .period(on: day)
            let locks: SchoolLocks = try SchoolLocks(of: home.schoolID, years: [period.year], today: visit.today, in: tx)
            self.init(visit, home, day, in: period, locks, learners.rules) { learners.may.about(home.id).isHead }
        } else if let home = learners.home, learners.journal?.ownSubjects.contains(where: { $0.holds(on: day) }) == true {
            try self.init(visit, home, learners.timetable.calendar, day, in: tx)
        } else {
            self.init(openFor: visit)
        }
    }

    private init(openFor visit: Visit) {
        self.visit = visit
        period = .never
        closedAfter = nil
        isHead = false
    }

    /// Creates the lock from locks and rules that were read once for many lessons.
    ///
    /// - Parameter isHead: whether the user may close the class's periods; called only if something is closed.
    init(
        _ visit: Visit, _ schoolClass: ClassRecord, _ day: Day, in period: StudyPeriods.Period, _ locks: SchoolLocks,
        _ rules: AssessmentRules, isHead: () throws -> Bool
    ) rethrows {
        let lock = locks.lock(schoolClass, year: period.year, period.part)
        let isOld =
            rules.lessonDays.map { Self.hasAged(day, after: $0, today: visit.today) } == true
            && !locks.isOpened(schoolClass, year: period.year, period.part)
        self.visit = visit
        self.period = lock
        closedAfter = isOld ? rules.lessonDays : nil
        self.isHead = try (lock.isCorrected || isOld) && isHead()
    }

    /// Returns whether more than `days` days have passed since a lesson's `day`; with 7, the eighth is too late.
    static func hasAged(_ day: Day, after days: Int, today: Day) -> Bool { day.days(until: today) > days }

    var mayWrite: Bool { isHead || !period.isShut && closedAfter == nil }

    /// Returns the errors that refuse a form (a closed lesson, a missing or invalid reason); nil if it is accepted.
    package func refusal(_ form: Form, _ visit: Visit) -> FieldErrors? {
        guard mayWrite else {
            return FieldErrors(["lesson": visit.tr("This part is closed. Nothing was saved; what you typed is still here.")])
        }
        let reader = FormReader(form, for: visit)
        var errors = FieldErrors()
        if period.isCorrected {
            _ = reader.read(Self.correction, noting: &errors)
        } else {
            _ = reader.read(Self.correction.optional, noting: &errors)
        }
        return errors.messages.isEmpty ? nil : errors
    }

    /// Returns an error if a form without a reason changes a mark given before the period's closing was withdrawn.
    ///
    /// - Parameter cells: the changed cells, by the work's place and pupil.
    func refusal(
        _ form: Form, changing cells: [Int: [UUID: CellEntry]], _ known: [UUID: LessonCells], of lesson: UUID, in tx: borrowing Transaction
    ) throws -> FieldErrors? {
        guard let moment = period.takenBackAt else { return nil }
        let read = try tx.rows(
            """
            select person_id, place from mark
            where lesson_id = \(lesson) and not ended
                and (given_at <= \(moment) or exists (select from mark_change where mark_id = mark.id and changed_at <= \(moment)))
            """, as: UUID.self, Int.self)
        let isChanged = read.contains { pupil, place in cells[place]?[pupil].map { $0.mark != known[pupil]?.marks[place]?.value } ?? false }
        guard isChanged else { return nil }
        var errors = FieldErrors()
        _ = FormReader(form, for: visit).read(Self.correction, noting: &errors)
        return errors.messages.isEmpty ? nil : errors
    }

    package func reason(_ form: Form) -> String? { FormReader(form, for: visit)[Self.correction] }

    func field(_ typed: Form?, _ errors: FieldErrors, _ visit: Visit) -> Field? {
        guard period.isCorrected || errors[Self.correction] != nil || typed.flatMap(reason) != nil, mayWrite else { return nil }
        return FormRenderer(for: visit, typed: typed, errors: errors).field(Self.correction)
    }

    func words(_ visit: Visit) -> String? {
        let closing = period.closed.map { PeriodLock.words($0, visit) }
        let age = closedAfter.map { visit.trn($0, "Lessons close after %d day.", "Lessons close after %d days.") }
        guard let since = closing ?? age else { return nil }
        return mayWrite ? since : since + " " + visit.tr("The deputy head can open it again.")
    }
}
