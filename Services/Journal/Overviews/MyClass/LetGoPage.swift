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
        let notes: [AbsenceNote] = today.notes.filter { $0.leavesAt != nil && $0.term.from >= visit.today }
        func row(_ name: String, _ note: AbsenceNote, all: Int? = nil) -> Row {
            let path: String = Routes.address("/journal/classes/{class}/release/{note}/withdrawal", record.id, note.id, query: ["all": all])
            return Row(name: name, when: AbsenceWords.term(of: note, visit), withdrawal: path)
        }
        let groups: [Row] = Dictionary(grouping: notes) { AbsenceWords.term(of: $0, visit) }.sorted { $0.key < $1.key }
            .compactMap { (_, alike: [AbsenceNote]) -> Row? in
                guard alike.count > 1, let first = alike.min(by: { $0.personID < $1.personID }) else { return nil }
                return row(visit.tr("All who leave together (%@)", alike.count), first, all: 1)
            }
        released = groups + pupils.flatMap { pupil in notes.filter { $0.personID == pupil.id }.map { row(pupil.listedName, $0) } }
    }
}

extension ClassToday {
    /// The class's own pupils, and after them those who finish the day in it.
    var everybody: [ChildRecord] { members + pupils.map(\.child).filter { child in !members.contains { $0.id == child.id } } }
}
