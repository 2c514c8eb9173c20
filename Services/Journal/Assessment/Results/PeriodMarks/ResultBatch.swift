import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// Cells of one sheet of results, which its table sends as presses. A refused cell refuses no other, and a repeat changes nothing.
struct ResultBatch: Sendable {
    struct Hidden: Encodable, Sendable {
        let name: String
        let value: String
    }

    struct Question: Encodable, Sendable {
        let text: String
        /// The button that sends the press again over what somebody else has written.
        var button: String?
        /// The press as that button sends it.
        var fields: [Hidden] = []
    }

    struct Cell: Encodable, Sendable {
        let text: String
    }

    /// What became of one press.
    struct Outcome: Encodable, Sendable {
        let token: String
        let status: Int
        let question: Question?
        /// The press's cell after the whole batch.
        let cell: Cell?
    }

    struct Reply: Encodable, Sendable {
        let results: [Outcome]
    }

    private struct Press: Sendable {
        let token: UUID
        let pupil: UUID
        let text: String
        /// The saved text that the teacher saw, and the texts of her presses that still waited for the cell.
        let known: [String]
        let form: Form
    }

    private struct Fields: Inputs {
        let token: Input<UUID> = Input.identifier("press")
        let teacher: Input<UUID> = Input.identifier("teacher")
        let pupil: Input<UUID> = Input.identifier("pupil")
        let text: Input<String> = Input.text("text", maximumLength: 1 << 20).or("")
        let seen: Input<String> = Input.text("seen", maximumLength: 1000).or("")
        let earlier: Input<[String]> = Input.text("earlier", maximumLength: 1 << 20).many
    }

    /// `keypad/queue.js` sends no more than this.
    private static let mostPresses: Int = 60
    private let presses: [Press]
    /// The fields that select the sheet, which all presses share.
    private let sheet: [String: [String]]
    private let visit: Visit

    private var inputs: SubjectResultForm.Fields { SubjectResultForm.inputs }

    /// Returns nil if the request is the page's form.
    init?(_ reader: FormReader) throws {
        let inputs: SubjectResultForm.Fields = SubjectResultForm.inputs
        guard !reader.has(inputs.choice.subject), reader.has(inputs.presses) else { return nil }
        let forms: [Form] = reader.form.all(inputs.presses.name).map { Form(encoded: $0) }
        let names: [String] = [
            inputs.choice.subject.name, inputs.choice.chosen.year.name, inputs.choice.chosen.part.name, inputs.choice.sheet.name,
        ]
        let sheets: [[String: [String]]] = forms.map { $0.values.filter { names.contains($0.key) } }
        guard forms.count <= Self.mostPresses, Set(sheets).count == 1 else { throw Problem.badRequest }
        sheet = sheets[0]
        visit = reader.visit
        let fields: Fields = Fields()
        presses = try forms.map { form in
            let press: FormReader = FormReader(form, for: reader.visit)
            guard let token = press[fields.token], let pupil = press[fields.pupil], let text = press[fields.text] else {
                throw Problem.badRequest
            }
            // The cells have waited in a browser at which somebody else has signed in since.
            guard press[fields.teacher] == reader.visit.viewer.personID else { throw Problem.notFound }
            return Press(
                token: token, pupil: pupil, text: text, known: [press[fields.seen] ?? ""] + (press[fields.earlier] ?? []), form: form)
        }
    }

    /// Saves the last press of each cell, which settles the earlier ones.
    func run(_ form: SubjectResultForm, in tx: borrowing Transaction) throws -> Reply {
        let before: [UUID: String] = try storedTexts(in: tx)
        var wanted: [UUID: Press] = Dictionary(presses.map { ($0.pupil, $0) }) { $1 }
        var refusals: [UUID: Question] = [:]
        for (pupil, press) in wanted {
            guard let question = refusal(of: press, stored: before[pupil]) else { continue }
            refusals[press.token] = question
            wanted[pupil] = nil
        }
        while !wanted.isEmpty {
            var values: [String: [String]] = sheet
            for (pupil, press) in wanted {
                values[inputs.cell.row(pupil.text).name] = [press.text]
                values[inputs.was.row(pupil.text).name] = [before[pupil] ?? ""]
            }
            do {
                try form.write(FormReader(Form(values: values), for: visit), in: tx)
                wanted = [:]
            } catch let errors as FieldErrors {
                let count: Int = wanted.count
                for (pupil, press) in wanted {
                    guard let text = errors[inputs.cell.row(pupil.text)] ?? errors["form"] else { continue }
                    refusals[press.token] = Question(text: text)
                    wanted[pupil] = nil
                }
                if wanted.count == count { throw errors }
            }
        }
        let after: [UUID: String] = try storedTexts(in: tx)
        return Reply(
            results: presses.map { press in
                let question: Question? = refusals[press.token]
                let status: HTTPResponse.Status = question.map { $0.button == nil ? .unprocessableContent : .conflict } ?? .ok
                return Outcome(token: press.token.text, status: status.code, question: question, cell: after[press.pupil].map(Cell.init))
            })
    }

    private func refusal(of press: Press, stored: String?) -> Question? {
        guard let stored else { return Question(text: visit.tr("The pupil does not take this subject here.")) }
        let isKnown: Bool = (press.known + [press.text]).contains { $0 == stored || (try? ResultEntry($0))?.text == stored }
        guard !isKnown else { return nil }
        let again: [String: [String]] = press.form.values.merging([Fields().seen.name: [stored]]) { $1 }
        return Question(
            text: stored.isEmpty ? visit.tr("The mark was erased meanwhile.") : visit.tr("«%@» was written here meanwhile.", stored),
            button: press.text.isEmpty ? visit.tr("Erase") : visit.tr("Write «%@»", press.text),
            fields: again.sorted { $0.key < $1.key }.flatMap { name, all in all.map { Hidden(name: name, value: $0) } })
    }

    /// Locks the sheet, and returns the texts of the cells that are its to set, by pupil.
    private func storedTexts(in tx: borrowing Transaction) throws -> [UUID: String] {
        let reader: FormReader = FormReader(Form(values: sheet), for: visit)
        guard let place = try inputs.choice.place(reader, in: tx) else {
            let passes: CoursePasses = try CoursePasses(year: reader[inputs.choice.chosen.year], visit, in: tx)
            guard reader[inputs.choice.chosen.year] == passes.sheets.year else { throw Problem.notFound }
            return Dictionary(passes.pupils.map { ($0.id, passes.passed.contains($0.id) ? AssessmentRules.pass : "") }) { $1 }
        }
        try SubjectResultForm.lock(place, in: tx)
        let read: SubjectResults = try inputs.choice.results(of: place, reader, in: tx)
        // A page shows the current period in place of one that the calendar lacks. Cells that have waited must not go there.
        guard reader[inputs.choice.chosen.year] == read.year, reader[inputs.choice.chosen.part] == read.part else { throw Problem.notFound }
        let pupils: [UUID] = read.pupils.map(\.id).filter { read.apart[$0] == nil || read.apart[$0] == .notStudied }
        return Dictionary(pupils.map { ($0, read.results[$0]?[read.part]?.entry.text ?? "") }) { $1 }
    }
}
