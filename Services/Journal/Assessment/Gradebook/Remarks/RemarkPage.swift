import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// The page with the recent remarks and comments about one pupil, and a form to write or correct one.
package struct RemarkPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let day: String
        let text: String
        let by: String
        let isForParentsOnly: Bool
        /// Where its author corrects it; nil for everybody else.
        let correction: String?
        let withdrawal: Confirmation?
    }

    /// The lesson from whose page the teacher came.
    struct Lesson: Encodable, Sendable, Equatable {
        let title: String
        let address: String
        let keypad: String
    }

    /// The remark that the same form has already created, with another text.
    struct Before: Encodable, Sendable, Equatable {
        let id: String
        let text: String
        /// Whether the new text may replace it.
        /// Both must have the same audience, so that a remark for the parents never becomes visible to the pupil.
        let isCorrectable: Bool
    }

    package static let template = "remarks/show"
    package let title: String
    package let section = "gradebook"
    let name: String
    /// The address of the pupil's page, which is open to whoever writes in his gradebooks.
    let profile: String
    let accent: String
    let address: String
    let formID: String
    let rows: [Row]
    let isEmpty: Bool
    let text: Field
    let isForBoth: Bool
    let lesson: Lesson?
    /// The lesson that the teacher came from, as `2026-11-20/3`; sent along with the form.
    let lessonKey: String
    let done: String?
    let before: Before?
    /// Whether the form corrects an existing remark or comment.
    let isCorrection: Bool
    let isCorrectionForBoth: Bool
    /// The address of the page for the marks that the pupil brought from an earlier school.
    let earlierMarks: String
    /// Whether the pupil's school keeps marks here.
    let keepsMarks: Bool
    /// The address of the pupil's portfolio, which whoever teaches him may read and add to.
    let portfolio: String
}

extension RemarkPage {
    package struct Query: Inputs {
        let corrected = Input.identifier("correct")
        let lesson = RemarkForm.inputs.lesson
        let done = Input.choice("done", of: RemarkForm.Done.allCases)
    }

    package static let query = Query()

    /// - Parameters:
    ///   - corrected: the remark whose text is in the form.
    ///   - before: what the same form had written before.
    package init(
        for visit: Visit, _ database: Database, typed: Form? = nil, errors: FieldErrors? = nil, corrected: UUID? = nil,
        before: Remark? = nil
    ) async throws {
        let child = try visit.uuid("child")
        let today = visit.today
        let viewer = visit.viewer
        let inputs = RemarkForm.inputs
        let form = FormRenderer(for: visit, typed: typed, errors: errors)
        let asked = corrected ?? visit.query(Self.query.corrected)
        let lessonKey = form.reader?[inputs.lesson] ?? visit.query(Self.query.lesson) ?? ""
        let (record, remarks, slot) = try await database.read { tx in
            let (record, timetable, groups) = try RemarkForm.pupil(child, in: tx)
            // Others' remarks are for those whom the one decision lets read them; one's own everybody remembers.
            let seesAll = try Directory.decide(viewer, .seeRemarks, about: .child(child), on: today, in: tx) == .allowed
            let all = try Remark.of([child], from: today - 60, to: today, withRemarks: true, in: tx)
            let slot = RemarkForm.lesson(lessonKey, of: record, timetable, groups)
            return (record, all.filter { seesAll || !$0.isForParentsOnly || $0.writtenBy == viewer.personID }, slot)
        }
        let own = asked.flatMap { id in remarks.first { $0.id == id && $0.writtenBy == viewer.personID } }
        let cameFrom = slot == nil ? nil : lessonKey
        title = visit.tr("Remarks and comments")
        name = record.listedName
        profile = Routes.address("/identity/people/{person}", child)
        accent = record.accent.rawValue
        address =
            own.map { Routes.address("/journal/children/{child}/remarks/{remark}", child, $0.id) }
            ?? Routes.address("/journal/children/{child}/remarks", child)
        formID = UUID.v7(at: visit.now).text
        rows = remarks.sorted { ($0.day, $0.at) > ($1.day, $1.at) }.map { remark in
            let isOwn = remark.writtenBy == viewer.personID
            return Row(
                day: visit.format.date(remark.day), text: remark.text, by: remark.by, isForParentsOnly: remark.isForParentsOnly,
                correction: isOwn
                    ? Routes.address("/journal/children/{child}/remarks", child, query: ["correct": remark.id, "lesson": cameFrom]) : nil,
                withdrawal: isOwn
                    ? Confirmation(
                        id: "w-\(remark.id.text)", button: visit.tr("Take back"), heading: visit.tr("Take this back?"),
                        sentence: remark.text,
                        action: Routes.address(
                            "/journal/children/{child}/remarks/{remark}/withdrawal", child, remark.id, query: ["lesson": cameFrom]),
                        decision: visit.tr("Take back")
                    ) : nil)
        }
        isEmpty = rows.isEmpty
        text = form.field(inputs.text, own?.text)
        let isForParentsOnly = form.reader.map(inputs.isForParentsOnly) ?? true
        isForBoth = !isForParentsOnly
        lesson = slot.map { key, slot in
            Lesson(
                title: "\(record.className?.description ?? "") \(slot.subject), \(visit.format.date(key.day))",
                address: TeacherAddress.gradebook(key.classID, slot.subject, key.day, key.number, group: key.addressedGroup),
                keypad: TeacherAddress.keypad(
                    key.classID, key.day, slot.number, group: key.addressedGroup,
                    query: NamedLesson(key, subject: slot.subject).keypadQuery()))
        }
        self.lessonKey = slot == nil ? "" : lessonKey
        done = visit.query(Self.query.done).map { visit.tr($0.words) }
        self.before = before.map { Before(id: $0.id.text, text: $0.text, isCorrectable: $0.isForParentsOnly == isForParentsOnly) }
        isCorrection = own != nil
        isCorrectionForBoth = own?.isForParentsOnly == false
        keepsMarks = visit.schools.first { $0.id == record.schoolID }?.keepsMarks ?? true
        earlierMarks = Routes.address("/journal/children/{child}/earlier-marks", child)
        portfolio = Routes.address("/journal/children/{child}/portfolio", child)
    }
}
