import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// What is known when a control work is planned: the class's year, and which lessons are still open for one.
struct ControlWorkPlan: Sendable {
    /// The class, or its part that has a teacher of its own.
    let learners: Learners
    var record: ClassRecord { plan.record }
    let periods: StudyPeriods
    let period: StudyPeriods.Period
    /// The subjects in which the user may write for this class or group.
    let own: [String]
    /// The subject being planned.
    let subject: String
    let works: [ControlWork]
    /// Lessons of the subject from today on, within the period.
    let open: [LessonKey]
    /// Whether the user may plan a work that breaks a norm.
    let mayPass: Bool
    /// The open requests that the user sees: all of the class for the deputy head, or else his own.
    let requests: [ControlWorkRequest]
    /// The tests of the subject that have lost their lessons.
    let lost: [LostControlWork]
    private let plan: ClassPlan
    private let today: Day

    /// Reads the control works and open lessons of the request's class or group.
    ///
    /// - Parameters:
    ///   - key: the key of the period to show.
    ///   - day: the chosen lesson's day, which selects the period if `key` names none; nil for the first that a lost test may take, or
    ///     today.
    init(
        subject: String?, period key: String? = nil, on day: Day? = nil, _ visit: Visit, in tx: borrowing Transaction
    ) throws {
        let learners = try Learners(visit, in: tx)
        self.learners = learners
        let schoolClass = learners.classID
        let part = learners.part
        let plan = try ClassPlan(learners.schoolClass(), learners.timetable, today: visit.today)
        self.plan = plan
        let periods = plan.periods
        self.periods = periods
        let may = try MayWrite(visit.viewer, learners.id, on: visit.today, in: tx)
        let own = (part.map(plan.subjects(of:)) ?? plan.subjects).filter(may.allows(subject:))
        self.own = own
        guard let first = own.first else { throw Problem.notFound }
        let chosen = subject.flatMap { own.contains($0) ? $0 : nil } ?? first
        self.subject = chosen
        today = visit.today
        let book: PlannedRecords.Book = PlannedRecords.Book(classID: schoolClass, groupID: part, subject: chosen)
        let lost: [LostControlWork] = try LostControlWork.of([schoolClass], today: visit.today, in: tx).filter { $0.book == book }
        self.lost = lost
        var period = periods.period(key) ?? periods.period(on: day ?? max(visit.today, lost.first?.day ?? visit.today))
        let year = periods.year(of: period)
        let works: [ControlWork] = try ControlWork.of(
            schoolClass, plan.timetable, from: year.starts, to: year.ends, today: visit.today, in: tx
        )
        // What other groups of his subject write is not his.
        .filter { work in
            part == nil || work.key.groupID == nil || work.key.groupID == part || !own.contains(work.subject)
        }
        self.works = works
        if key == nil, day == nil, let first = lost.first.map({ max($0.day, visit.today + 1) }), first <= year.ends {
            let rules: ControlWorkNorms = Self.norms(of: chosen, to: part, works, plan, today: visit.today)
            let permitted: Day? = (first...year.ends).first { later in
                plan.lessons(of: chosen, to: part, on: later).contains { rules.objections(to: chosen, $0).isEmpty }
            }
            if let permitted { period = periods.period(on: permitted) }
        }
        self.period = period
        let days = max(visit.today, period.starts)
        open =
            days > period.ends
            ? []
            : (days...period.ends).flatMap { plan.lessons(of: chosen, to: part, on: $0) }
        let mayPass =
            try Directory.decide(visit.viewer, .manageTimetable, about: .schoolClass(schoolClass), on: visit.today, in: tx) == .allowed
        self.mayPass = mayPass
        requests = try ControlWorkRequest.open(in: schoolClass, from: visit.today, in: tx).filter {
            mayPass ? $0.isAllowed == nil : $0.teacherID == visit.viewer.personID && $0.key.groupID == part
        }
    }

    /// The title of the lesson's group; nil for the whole class.
    func group(of key: LessonKey) -> String? { key.groupID.flatMap { plan.timetable.part($0)?.title } }

    /// The lesson that is offered for the first lost test: the first from its day on that breaks no norm, or else the fewest.
    var offered: LessonKey? {
        guard let day = lost.first?.day else { return nil }
        let rules: ControlWorkNorms = norms
        let later: [LessonKey] = open.filter { day <= $0.day && today < $0.day }
        return later.map { (lesson: $0, count: rules.objections(to: subject, $0).count) }.min { $0.count < $1.count }?.lesson
    }

    var norms: ControlWorkNorms { norms(of: subject, to: learners.part) }

    func norms(of subject: String, to group: UUID?) -> ControlWorkNorms { Self.norms(of: subject, to: group, works, plan, today: today) }

    private static func norms(of subject: String, to group: UUID?, _ works: [ControlWork], _ plan: ClassPlan, today: Day)
        -> ControlWorkNorms
    {
        // What a lesson plan foresaw and nobody wrote has burdened no pupil.
        ControlWorkNorms(
            works: works.filter { !($0.isOfLessonPlan && $0.day < today) }, lessons: { plan.numbers(on: $0) },
            weekly: plan.lessonsAWeek(of: subject, to: group))
    }
}

/// A teacher plans a control work, asks the deputy head for one that the norms refuse, or takes one back.
struct ControlWorkForms {
    struct Fields: Inputs {
        /// The subject to plan for; if empty, the user's first subject in this class.
        let subject = Input.storedName("subject").or("")
        let lesson = Input.dayAndNumber("lesson", .tr("Lesson"))
        let title = Input.line("title", .tr("What it is about"), maximumLength: 200)
            .assisted(placeholder: .tr("Class test: quadratic equations"))
        let reason = Input.line(
            "reason", .tr("Why against a norm"), maximumLength: 300, hint: .tr("Only where something speaks against the day.")
        ).or("")
        /// Sends the work to the deputy head if a norm speaks against it.
        let ask = Input.yesWhenSent("ask", value: "1")
    }

    static let inputs = Fields()
    let database: Database
    let outbox: Outbox

    /// Serialises a class's planning, so that of two teachers who plan at once the second sees the first one's work.
    static func lock(_ schoolClass: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("select pg_advisory_xact_lock(hashtextextended(\(schoolClass.text), 40))")
    }

    func plan(_ visit: Visit) async throws -> Answer {
        let inputs = Self.inputs
        let (asked, lesson, title, reason, asks) = try await visit.formReader().read(
            inputs.subject, inputs.lesson, inputs.title, inputs.reason, inputs.ask)
        let (subject, period) = try await database.transaction { [outbox] tx -> (String, String) in
            let learners = try Learners(visit, in: tx)
            let schoolClass = learners.classID
            try Self.lock(schoolClass, in: tx)
            let day = lesson.day
            let number = lesson.number
            let plan = try ControlWorkPlan(subject: asked, on: day, visit, in: tx)
            let key = LessonKey(classID: schoolClass, day: day, number: number, groupID: learners.part)
            guard plan.open.contains(key) else {
                throw FieldErrors(inputs.lesson, visit.tr("There is no such lesson any more: choose another."))
            }
            let objections = plan.norms.objections(to: plan.subject, key).map { $0.short(visit) }
            let name = try Directory.person(visit.viewer.personID, in: tx)?.name.initials ?? visit.viewer.name
            if !objections.isEmpty, !plan.mayPass, asks {
                guard !reason.isEmpty else { throw FieldErrors(inputs.reason, visit.tr("Tell the deputy head why it has to be this day.")) }
                try ControlWorkRequest(
                    schoolID: plan.record.schoolID, key: key, subject: plan.subject, title: title, reason: reason,
                    teacherID: visit.viewer.personID, teacherName: name
                ).send(in: tx, outbox: outbox)
                return (plan.subject, plan.period.key)
            }
            if !objections.isEmpty, !plan.mayPass || reason.isEmpty {
                let words = objections.joined(separator: "; ")
                throw FieldErrors(
                    inputs.lesson,
                    plan.mayPass
                        ? visit.tr("%@. Choose another day or say why it has to be this one.", words)
                        : visit.tr("%@. Choose another day; the deputy head may allow this one.", words))
            }
            let work = ControlWork(key: key, subject: plan.subject, title: title, reason: objections.isEmpty ? nil : reason, by: name)
            try work.save(at: plan.record.schoolID, by: visit.viewer.personID, now: visit.now, in: tx)
            // A request for this lesson needs no answer any more.
            try ControlWorkRequest.withdraw(work.id, in: tx, outbox: outbox)
            try AnnounceClassDays(school: plan.record.schoolID).run(at: visit.now, in: tx, outbox: outbox)
            return (plan.subject, plan.period.key)
        }
        return try Self.back(visit, subject, period: period)
    }

    func withdraw(_ visit: Visit) async throws -> Answer {
        let work = try visit.uuid("work")
        let subject = try await database.transaction { [outbox] tx -> String in
            let learners = try Learners(visit, in: tx)
            let subject = try tx.first(
                """
                select subject from control_work
                where id = \(work) and class_id = \(learners.classID) and group_id is not distinct from \(learners.part) for update
                """, as: String.self)
            guard let subject, try MayWrite(visit.viewer, learners.id, on: visit.today, in: tx).allows(subject: subject) else {
                throw Problem.notFound
            }
            try tx.execute("update control_work set ended = true where id = \(work)")
            try LostControlWork.settle(work, in: tx)
            try outbox.publish(try ControlWorkRequestChanged.endingPermissions(of: [work], in: tx), in: tx)
            try AnnounceClassDays(school: learners.school).run(at: visit.now, in: tx, outbox: outbox)
            return subject
        }
        return try Self.back(visit, subject)
    }

    private static func back(_ visit: Visit, _ subject: String, period: String? = nil) throws -> Answer {
        let group = try? visit.uuid("group")
        let query: TeacherAddress.Query = ["subject": subject, "saved": 1, "period": period]
        return .seeOther(TeacherAddress.controlWorks(try group ?? visit.uuid("class"), group: group, query: query))
    }
}

extension ControlWork {
    /// Stores the control work as planned for its lesson, replacing an earlier plan.
    func save(at school: UUID, by teacher: UUID, now: Date, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into control_work
                (id, school_id, class_id, group_id, subject, day, number, title, reason, planned_by, planned_by_name, planned_at)
            values (\(id), \(school), \(key.classID), \(key.groupID), \(subject), \(day), \(key.number), \(title), \(reason), \(teacher),
                \(by), \(now))
            on conflict (id) do update set subject = excluded.subject, title = excluded.title, reason = excluded.reason,
                planned_by = excluded.planned_by, planned_by_name = excluded.planned_by_name, planned_at = excluded.planned_at,
                ended = false
            """)
        try LostControlWork.settle(repeatedBy: self, in: tx)
    }
}
