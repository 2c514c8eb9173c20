import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The form that sends classes or one pupil home for some days, and its preview (HM-1).
struct NewHomePeriodPage: Page {
    /// The box of a grade or a class.
    struct Box: Encodable, Sendable, Equatable {
        let name: String
        let value: String
        let title: String
        let isTicked: Bool
    }

    /// The choice of who stays at home.
    struct Boxes: Encodable, Sendable, Equatable {
        let everyone: Box
        let grades: [Box]
        let classes: [Box]
        /// Whether the single classes are unfolded.
        let isOpen: Bool
        let wrong: String?
    }

    static let template: String = "home-periods/new"
    let title: String
    let section: String = "substitutions"
    let address: String
    let preview: HomePeriodPreview?
    /// The fields before the choice of classes.
    let fields: [Field]
    /// Nil in the form for one pupil.
    let boxes: Boxes?
    let further: [Field]
    /// The errors that no field shows.
    let refusal: String?
}

extension NewHomePeriodPage {
    private struct Reading: Sendable {
        let classes: [ClassRecord]
        let schoolDays: SchoolDays
        let pupils: [ChildRecord]
        let preview: HomePeriodPreview?
    }

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil, isPreview: Bool = false) async throws {
        let school: UUID = try visit.uuid("school")
        let inputs: HomePeriodInputs = HomePeriodForms.inputs
        let typed: Form? = isPreview || errors != nil ? try await visit.formReader().form : nil
        let form: FormRenderer = FormRenderer(for: visit, typed: typed, errors: errors)
        let asked: FormReader = form.reader ?? visit.queryReader
        let pupil: UUID? = asked[inputs.pupil]
        let isForPupil: Bool = pupil != nil || asked[inputs.isForPupil] == true
        let read: Reading = try await database.read { tx in
            let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: school, in: tx)
            return Reading(
                classes: snapshot.days.classes.filter { !$0.hasEnded }, schoolDays: snapshot.timetable().schoolDays,
                pupils: isForPupil ? try Directory.pupils(ofSchool: school, on: visit.today, in: tx) : [],
                preview: isPreview ? try Self.preview(asked, snapshot, in: tx) : nil)
        }
        let kinds: [HomePeriodKind] = isForPupil ? HomePeriodInputs.kindsOfPupil : HomePeriodInputs.kindsOfClasses
        let schoolClass: UUID? = asked[inputs.classes]?.first
        let ahead: ClosedRange<Day> = (visit.today + 1)...(visit.today + 21)
        let first: Day = ahead.first { read.schoolDays.isSchoolDay($0, for: schoolClass) } ?? ahead.lowerBound
        // The head's page sends a class of which many are ill here, and a quarantine usually lasts a week.
        let isQuarantine: Bool = typed == nil && schoolClass != nil && asked[inputs.kind] == .suspended
        let hint: String? = isForPupil ? nil : visit.tr("For a frost day choose «Pupils may stay at home»: lessons are held.")
        var fields: [Field] = [
            form.field(inputs.kind, asked[inputs.kind], among: kinds.map { ($0, HomePeriodNames.title(of: $0, visit)) }, hint: hint),
            form.field(inputs.days.first, asked[inputs.days.first] ?? first),
            form.field(inputs.days.last, isQuarantine ? first + 6 : asked[inputs.days.last]),
        ]
        var further: [Field] = [form.field(inputs.order)]
        if isForPupil {
            let pupils: [(UUID?, String)] = read.pupils.map { ($0.id, "\($0.className?.text ?? "") \($0.listedName)") }
            fields.insert(form.field(inputs.pupil, pupil, among: pupils, blank: visit.tr("choose")), at: 0)
        } else {
            further.insert(form.field(inputs.reason), at: 0)
            let shifts: [(Int?, String)] = read.schoolDays.allShifts.map { ($0, visit.tr("Shift %@", $0)) }
            if shifts.count > 1 { further.insert(form.field(inputs.shift, among: shifts, blank: visit.tr("all shifts")), at: 0) }
        }
        title = isForPupil ? visit.tr("One pupil stays at home") : visit.tr("Classes stay at home")
        address = HomePeriodsPage.address(school)
        preview = read.preview
        self.fields = fields
        self.further = further
        boxes = isForPupil ? nil : Self.boxes(read.classes, asked, wrong: errors?[HomePeriodInputs.whom])
        refusal = errors?[HomePeriodInputs.whom] == nil ? form.notice(besides: fields + further) : nil
    }

    private static func boxes(_ classes: [ClassRecord], _ asked: FormReader, wrong: String?) -> Boxes {
        let inputs: HomePeriodInputs = HomePeriodForms.inputs
        let visit: Visit = asked.visit
        let grades: [Int] = asked[inputs.grades] ?? []
        let ticked: [UUID] = asked[inputs.classes] ?? []
        return Boxes(
            everyone: Box(
                name: inputs.everyone.name, value: "1", title: visit.tr("The whole school"), isTicked: asked[inputs.everyone] == true),
            grades: Set(classes.map(\.name.grade)).sorted().map {
                Box(name: inputs.grades.name, value: String($0), title: visit.tr("Classes of grade %@", $0), isTicked: grades.contains($0))
            },
            classes: classes.map {
                Box(name: inputs.classes.name, value: $0.id.text, title: $0.name.text, isTicked: ticked.contains($0.id))
            },
            isOpen: !ticked.isEmpty, wrong: wrong)
    }

    private static func preview(_ reader: FormReader, _ snapshot: TimetableSnapshot, in tx: borrowing Transaction) throws
        -> HomePeriodPreview
    {
        let visit: Visit = reader.visit
        let period: EnteredPeriod = try HomePeriodForms.inputs.period(reader, snapshot, in: tx).sortingRecordedLessons(
            snapshot, visit, in: tx)
        var preview: HomePeriodPreview = HomePeriodPreview(
            heading: try HomePeriodNames(for: [period.whom], in: tx).line(of: period, visit),
            action: HomePeriodsPage.address(snapshot.days.school), sent: sent(for: period), button: visit.tr("Save the period"))
        try preview.addGained(HomePeriodEffect(period, on: period.days, snapshot, today: visit.today, in: tx), snapshot, visit, in: tx)
        try preview.addDisplaced(by: period, snapshot, visit, in: tx)
        return preview
    }

    /// Returns the fields that enter exactly the period that was previewed.
    private static func sent(for period: EnteredPeriod) -> [HomePeriodPreview.Sent] {
        let inputs: HomePeriodInputs = HomePeriodForms.inputs
        let whom: EnteredPeriod.Whom = period.whom
        var pairs: [(name: String, value: String?)] = [
            (inputs.kind.name, period.kind.rawValue), (inputs.days.first.name, period.first.iso), (inputs.days.last.name, period.last.iso),
            (inputs.reason.name, period.reason), (inputs.order.name, period.order), (inputs.pupil.name, whom.pupil?.text),
        ]
        if whom.hasAllClasses { pairs.append((inputs.everyone.name, "1")) }
        if let shift = whom.shift { pairs.append((inputs.shift.name, String(shift))) }
        for grade in whom.grades { pairs.append((inputs.grades.name, String(grade))) }
        for id in whom.classes { pairs.append((inputs.classes.name, id.text)) }
        return pairs.compactMap { pair in pair.value.map { HomePeriodPreview.Sent(name: pair.name, value: $0) } }
    }
}
