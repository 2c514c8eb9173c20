import Directory
import Events
import Foundation
import JournalCore
import Kernel
import Postgres
import Web

/// The form that lets a pupil or a whole class go before lessons end, and those who have been let go. It shows no stored reason.
struct LetGoPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let name: String
        let when: String
        let withdrawal: String
    }

    static let template: String = "class/let-go"
    let title: String
    let section: String
    let className: String
    /// The address of the class's page; nil for a user who may not open it.
    let classPage: String?
    let done: String?
    /// A warning for each pupil whom a parent may not take from school.
    let restrictions: [String]
    let address: String
    let fields: [Field]
    let released: [Row]
}

extension LetGoPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let inputs: LetGoForms.Fields = LetGoForms.inputs
        let (record, today, links, restricted) = try await database.read {
            tx -> (ClassRecord, ClassToday, StaffLinks, [UUID: [PersonRecord]]) in
            guard let record = try Directory.schoolClass(visit.uuid("class"), in: tx) else { throw Problem.notFound }
            let today: ClassToday = try ClassToday.of(record, on: visit.today, visit.zone, in: tx)
            let parents: [UUID: [PersonRecord]] = try Directory.restrictedParents(of: today.everybody.map(\.id), on: visit.today, in: tx)
            return (record, today, try StaffLinks(visit, pupils: [], in: tx), parents)
        }
        let pupils: [ChildRecord] = today.everybody
        let choices: [(value: UUID, title: String)] = pupils.map { ($0.id, $0.listedName) } + [(record.id, visit.tr("The whole class"))]
        let reasons: [(value: AbsenceNoteReason, title: String)] = AbsenceNoteReason.allCases.map { ($0, AbsenceWords.title($0, visit)) }
        title = visit.tr("Let go from lessons")
        className = record.name.description
        classPage = links.schoolClass(record)
        section = classPage == nil ? "" : "class"
        done = visit.query(ClassForms.Done.input).map { visit.tr($0.words) }
        restrictions = pupils.compactMap { pupil in
            restricted[pupil.id].map {
                "\(pupil.listedName). " + visit.tr("May not take the child: %@", $0.map(\.name.full).joined(separator: "; "))
            }
        }
        address = Routes.address("/journal/classes/{class}/release", record.id)
        fields = [
            form.field(inputs.pupil, visit.query(inputs.pupil), among: choices, blank: visit.tr("Choose")),
            form.field(inputs.day, visit.today), form.field(inputs.from, visit.zone.timeOfDay(of: visit.now)),
            form.field(inputs.reason, .other, among: reasons),
        ]
        released = pupils.flatMap { (pupil: ChildRecord) -> [Row] in
            today.notes.filter { $0.personID == pupil.id && $0.leavesAt != nil && $0.term.from >= visit.today }.map { note in
                Row(
                    name: pupil.listedName, when: AbsenceWords.term(of: note, visit),
                    withdrawal: Routes.address("/journal/classes/{class}/release/{note}/withdrawal", record.id, note.id))
            }
        }
    }
}

extension ClassToday {
    /// The class's own pupils, and after them those who finish the day in it.
    var everybody: [ChildRecord] { members + pupils.map(\.child).filter { child in !members.contains { $0.id == child.id } } }
}
