import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The control works of a class in a period, and where a teacher plans his next one (JR-12).
struct ClassControlWorksPage: Page {
    struct Work: Encodable, Sendable, Equatable {
        let date: String
        let subject: String
        let title: String
        /// The work's group, who planned it, and the reason if it breaks a norm.
        let note: String?
        let withdrawal: Confirmation?
    }

    /// A request to plan a work against a norm.
    struct Request: Encodable, Sendable, Equatable {
        let date: String
        let subject: String
        let title: String
        /// The group, the teacher who asks, his reason, and the norms that the work would break.
        let note: String
        /// The sentence that says that the request is waiting, or that it was declined and why.
        let state: String
        /// The form that allows or declines the request; only the deputy head gets it.
        let decision: Decision?
        /// The address at which the teacher withdraws the request; nil for the deputy head.
        let withdrawal: String?
    }

    struct Decision: Encodable, Sendable, Equatable {
        let address: String
        let answer: Field
    }

    static let template = "results/class-control-works"
    let title: String
    let section = "gradebook"
    let className: String
    /// The address of the class's page; nil where the reader may not open it.
    let classPage: String?
    let period: String
    let periods: Pager
    let tabs: LinkRow
    /// Links to the subjects that the user teaches in the class; nil with fewer than two.
    let subjects: LinkRow?
    let subject: String
    let works: [Work]
    let isEmpty: Bool
    /// The tests that have lost their lessons. The form offers a new day for the first.
    let lost: [Work]
    let requests: [Request]
    /// Whether the form offers to ask the deputy head: some lesson would break a norm that the user may not override.
    let mayAsk: Bool
    let address: String
    let fields: [Field]
    /// Whether there is a lesson left to plan for.
    let mayPlan: Bool
    let saved: String?
    /// Why the form was refused, where no field can say it.
    let alarm: String?
}

extension ClassControlWorksPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        let subject = form.sentOrLinked(ControlWorkForms.inputs.subject)
        // A form that comes again shows the period of the lesson that was chosen there.
        let day = form.reader?[ControlWorkForms.inputs.lesson]?.day
        let read = try await database.read { tx in
            try ControlWorkPlan(subject: subject, period: visit.query(PeriodSwitch.input), on: day, visit, in: tx)
        }
        let schoolClass = read.learners.classID
        let group = try? visit.uuid("group")
        func link(_ period: String, _ subject: String) -> String {
            TeacherAddress.controlWorks(schoolClass, group: group, query: ["period": period, "subject": subject])
        }
        func withdrawal(_ work: UUID) -> String {
            guard let group else { return Routes.address("/journal/classes/{class}/control-works/{work}/withdrawal", schoolClass, work) }
            return Routes.address("/journal/groups/{group}/control-works/{work}/withdrawal", group, work)
        }
        title = visit.tr("Tests and exams")
        className = read.learners.part == nil ? read.record.name.description : read.learners.title
        classPage = read.learners.classPage
        period = read.period.title(visit)
        periods = PeriodSwitch.pager(read.periods, read.period, visit) { link($0, read.subject) }
        subjects =
            read.own.count < 2
            ? nil
            : LinkRow(
                visit.tr("Subject"),
                read.own.map {
                    .init($0, link(read.period.key, $0), isCurrent: $0 == read.subject)
                })
        self.subject = read.subject
        tabs = GradebookTab.controlWorks.row(schoolClass, group: read.learners.part, read.subject, visit)
        works = read.works.filter { (read.period.starts...read.period.ends).contains($0.day) }.map { work in
            let origin: String? = work.isOfLessonPlan ? visit.tr("by the lesson plan") : work.by
            let state: String? = work.isUnrecorded(on: visit.today) ? visit.tr("the test is not recorded") : nil
            let note = [read.group(of: work.key), origin, work.reason, state].compactMap(\.self).joined(
                separator: " · ")
            let isOwn =
                work.by != nil && work.day >= visit.today && read.own.contains(work.subject) && work.key.groupID == read.learners.part
            return Work(
                date: "\(visit.format.weekday(work.day)), \(visit.format.date(work.day))", subject: work.subject, title: work.title,
                note: note.isEmpty ? nil : note,
                withdrawal: isOwn
                    ? Confirmation(
                        id: "w-\(work.id.text)", button: visit.tr("Cancel"), heading: "\(work.subject), \(visit.format.date(work.day))",
                        sentence: visit.tr("Families will no longer see this work in the plan."),
                        action: withdrawal(work.id),
                        decision: visit.tr("Cancel the work")) : nil)
        }
        isEmpty = works.isEmpty
        lost = read.lost.map { Self.shown($0, withdrawal: withdrawal($0.id), visit) }
        address = TeacherAddress.controlWorks(schoolClass, group: group)
        requests = read.requests.map { Self.request($0, read, form) }
        let norms = read.norms
        mayAsk = !read.mayPass && read.open.contains { !norms.objections(to: read.subject, $0).isEmpty }
        fields = Self.fields(read, form, hasReason: read.mayPass || mayAsk)
        alarm = form.notice(besides: fields)
        mayPlan = !fields.isEmpty
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
    }

    private static func shown(_ lost: LostControlWork, withdrawal: String, _ visit: Visit) -> Work {
        Work(
            date: "\(visit.format.weekday(lost.day)), \(visit.format.date(lost.day))", subject: lost.book.subject, title: lost.title,
            note: nil,
            withdrawal: Confirmation(
                id: "w-\(lost.id.text)", button: visit.tr("Cancel"), heading: "\(lost.book.subject), \(visit.format.date(lost.day))",
                sentence: visit.tr("The test will not return to the schedule, even if its lesson does."), action: withdrawal,
                decision: visit.tr("Cancel the work")))
    }

    private static func request(_ request: ControlWorkRequest, _ read: ControlWorkPlan, _ form: FormRenderer) -> Request {
        let visit = form.visit
        let key = request.key
        let id = request.id
        let objections = read.norms(of: request.subject, to: key.groupID).objections(to: request.subject, key).map { $0.short(visit) }
        let declined = [visit.tr("The deputy head has declined"), request.answer].compactMap(\.self).joined(separator: ": ")
        let withdrawal =
            key.groupID.map { Routes.address("/journal/groups/{group}/control-works/{work}/request-withdrawal", $0, id) }
            ?? Routes.address("/journal/classes/{class}/control-works/{work}/request-withdrawal", key.classID, id)
        let decision = Decision(
            address: Routes.address("/journal/classes/{class}/control-works/{work}/answer", key.classID, id),
            answer: form.ifSent((try? visit.uuid("work")) == id).field(ControlWorkRequestForms.inputs.answer, id: "answer-\(id.text)"))
        return Request(
            date: "\(visit.format.weekday(key.day)), \(visit.format.date(key.day))", subject: request.subject, title: request.title,
            note: ([read.group(of: key), request.teacherName, request.reason].compactMap(\.self) + objections).joined(separator: " · "),
            state: request.isAllowed == nil ? visit.tr("Waits for the deputy head's answer") : declined,
            decision: read.mayPass ? decision : nil, withdrawal: read.mayPass ? nil : withdrawal)
    }

    /// Returns the planning form's fields, or none if no lesson is left; each lesson names the norms it would break.
    private static func fields(_ read: ControlWorkPlan, _ form: FormRenderer, hasReason: Bool) -> [Field] {
        guard !read.open.isEmpty else { return [] }
        let inputs = ControlWorkForms.inputs
        let visit = form.visit
        let norms = read.norms
        let lessons = read.open.map { key -> (LessonChange.Place, String) in
            let objections = norms.objections(to: read.subject, key).map { $0.short(visit) }.joined(separator: "; ")
            let day = "\(visit.format.date(key.day)), \(visit.format.weekday(key.day))"
            return (key.dayAndNumber, objections.isEmpty ? day : "\(day) — \(objections)")
        }
        let chosen: Field = form.field(inputs.lesson, read.offered?.dayAndNumber, among: lessons)
        return [chosen, form.field(inputs.title, read.lost.first?.title)] + (hasReason ? [form.field(inputs.reason)] : [])
    }
}

extension ControlWorkNorms.Objection {
    /// Returns the objection as a short phrase, shown beside a lesson in the planning form.
    func short(_ visit: Visit) -> String {
        switch self {
        case .sameDay(let subject): visit.tr("%@ on that day already", subject)
        case .tooSoon(let day): visit.tr("too near to %@", visit.format.date(day))
        case .tooMany(let maximum): visit.tr("more than %@ in the year", maximum)
        case .edgeOfDay: visit.tr("first or last lesson")
        }
    }
}
