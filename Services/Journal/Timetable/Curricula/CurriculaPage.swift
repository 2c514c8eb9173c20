import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// «Индивидуальные учебные планы»: the pupils who do not simply learn with their class, or all pupils of one class.
struct CurriculaPage: Page {
    static let template: String = "curricula/index"
    static let schoolClass: Input<UUID?> = Input.identifier("class", .tr("Pupils")).optional
    let title: String
    let section: String = "groups"
    let choice: Field
    let pupils: [HomePeriodsPage.Row]
}

extension CurriculaPage {
    private struct Reading: Sendable {
        let timetable: SchoolTimetable
        let classes: [ClassRecord]
        let pupils: [ChildRecord]
        let forms: [StudyForm.Dated]
    }

    init(for visit: Visit, _ database: Database) async throws {
        let school: UUID = try visit.uuid("school")
        let today: Day = visit.today
        let read: Reading = try await database.read { tx in
            try Reading(
                timetable: SchoolTimetable.of(school: school, in: tx), classes: Directory.classes(ofSchool: school, in: tx),
                pupils: Directory.pupils(ofSchool: school, on: today, in: tx), forms: StudyForm.all(of: nil, at: school, in: tx))
        }
        let asked: UUID? = visit.query(Self.schoolClass)
        let chosen: UUID? = read.classes.first { $0.id == asked }?.id
        let classes: [(UUID?, String)] = read.classes.map { ($0.id, $0.name.text) }
        title = visit.tr("Pupils' own curricula")
        choice = FormRenderer(for: visit, typed: nil)
            .field(Self.schoolClass, chosen, among: [(nil, visit.tr("with a curriculum of their own"))] + classes)
        pupils = read.pupils.compactMap { pupil in
            let words: [String] = Self.words(about: pupil.id, read, visit)
            guard chosen == nil ? !words.isEmpty : pupil.classID == chosen else { return nil }
            return HomePeriodsPage.Row(
                title: [pupil.listedName, pupil.className?.text].compactMap(\.self).joined(separator: ", "),
                detail: words.joined(separator: " · "), address: CurriculumPage.address(school, pupil.id))
        }
    }

    /// Says what sets a pupil apart today or later; empty for one who learns with his class.
    private static func words(about pupil: UUID, _ read: Reading, _ visit: Visit) -> [String] {
        let form: StudyForm = read.forms.last { $0.pupil == pupil && $0.first <= visit.today }?.form ?? .fullTime
        let period: EnteredPeriod? = read.timetable.enteredPeriods.first {
            $0.kind == .taughtAtHome && $0.whom.pupil == pupil && visit.today <= $0.last
        }
        let count: Int = Set(read.timetable.curricula.subjects(of: pupil).filter { visit.today <= $0.last }.map(\.subject)).count
        var words: [String] = form == .fullTime ? [] : [form.title(visit)]
        if let period { words.append("\(HomePeriodNames.title(of: period.kind, visit)): \(HomePeriodNames.text(of: period.days, visit))") }
        if count > 0 {
            words.append(visit.tr("subjects apart from the class: %@", count))
        } else if period != nil {
            words.append(visit.tr("no individual subject yet"))
        }
        return words
    }
}
