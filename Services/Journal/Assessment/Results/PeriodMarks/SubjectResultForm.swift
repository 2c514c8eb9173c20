import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Handles the form that saves a class's results in a subject: all typed cells, or none.
struct SubjectResultForm {
    /// The fields that select subject, year and part, in the form and in its page's address.
    struct Choice: Inputs {
        let subject = Input.storedName("subject")
        let chosen = ResultPartInputs()
        /// For a course: the class of the listed pupils, or the course itself for those whose subject it is not.
        let sheet: Input<UUID?> = Input.identifier("sheet").optional

        func place(_ reader: FormReader, in tx: borrowing Transaction) throws -> ResultPlace? {
            try ResultPlace.find(sheet: reader[sheet], year: reader[chosen.year], reader.visit, in: tx)
        }

        func results(of place: ResultPlace, _ reader: FormReader, in tx: borrowing Transaction) throws -> SubjectResults {
            try SubjectResults(
                of: place, subject: reader.soughtName(subject), year: reader[chosen.year], part: reader[chosen.part], reader.visit, in: tx)
        }
    }

    struct Fields: Inputs {
        let choice = Choice()
        /// A pupil's cell: a mark, optionally with a reason; inner spaces stay, as it is compared with the stored text.
        let cell = Input.text("cell-{row}", maximumLength: 1000).or("")
        /// The cell's text when the page was rendered, to detect somebody else's edit.
        let was = Input.text("was-cell-{row}", maximumLength: 1000).or("")
        /// Sets the proposed mark in every empty cell, except «н/а».
        let fill = Input.yesWhenSent("fill", value: "1")
        /// The proposal that the page showed in a cell. Where it is sent, `fill` sets no other.
        let seen: Input<String?> = Input.line("seen-cell-{row}", maximumLength: 10).optional
        /// The behaviour mark for every empty cell.
        let all = Input.line("all", .tr("For everybody whose cell is empty"), maximumLength: 10).optional
        /// In place of all other fields: the cells of a ``ResultBatch``, each a URL-encoded form.
        let presses: Input<[String]> = Input.text("presses", maximumLength: 1 << 20).many
    }

    static let inputs = Fields()
    let database: Database
    let outbox: Outbox

    func save(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        if let batch = try ResultBatch(reader) { return .json(try await database.transaction { tx in try batch.run(self, in: tx) }) }
        return .seeOther(try await database.transaction { tx in try write(reader, in: tx) })
    }

    /// Lets saves of a class go one after the other: the second sees what the first has written, be it in another group of the class.
    static func lock(_ place: ResultPlace, in tx: borrowing Transaction) throws {
        let home = place.record.id
        try tx.execute("select pg_advisory_xact_lock(hashtextextended(\(home.text), 41))")
    }

    /// Saves a form, and returns the address of its page. It throws `FieldErrors` only before it has written anything.
    @discardableResult
    func write(_ reader: FormReader, in tx: borrowing Transaction) throws -> String {
        let visit: Visit = reader.visit
        guard let place = try Self.inputs.choice.place(reader, in: tx) else { return try CoursePassForm.save(reader, in: tx) }
        try Self.lock(place, in: tx)
        let read = try Self.inputs.choice.results(of: place, reader, in: tx)
        guard read.isHead || !read.isAnothers else {
            throw FieldErrors(["form": visit.tr("The teacher of the subject sets these marks. Nothing was saved.")])
        }
        guard read.mayWrite else {
            throw FieldErrors(["form": visit.tr("This part is closed. Nothing was saved; what you typed is still here.")])
        }
        let cells = try Self.cells(reader, read, visit)
        let name = try Directory.person(visit.viewer.personID, in: tx)?.name.initials ?? visit.viewer.name
        for (isCorrection, cells) in Dictionary(grouping: cells, by: { read.corrected.contains($0.person) }) {
            try SetResults(
                school: read.record.schoolID, grade: read.record.name.grade, year: read.year, part: read.part,
                title: read.parts.toldTitle(read.part), subject: read.subject, cells: cells, isCorrection: isCorrection,
                by: visit.viewer.personID, byName: name
            ).run(at: visit.now, on: visit.today, in: tx, outbox: outbox)
        }
        return SubjectResultsPage.address(
            read.record.id, group: read.group, sheet: read.sheet, read.subject, read.year, read.part, isSaved: true)
    }

    /// Validates the form and returns the new entries of the cells that were changed or are filled automatically.
    private static func cells(_ reader: FormReader, _ read: SubjectResults, _ visit: Visit) throws -> [SetResults.Cell] {
        var errors = FieldErrors()
        var cells: [SetResults.Cell] = []
        let all = reader.read(inputs.all, noting: &errors)
        if let all, read.behaviour?.values.contains(all) != true { errors[inputs.all] = visit.tr("Choose one.") }
        for pupil in read.pupils {
            let field = inputs.cell.row(pupil.id.text)
            let known = read.results[pupil.id]?[read.part]
            let now = known?.entry.text ?? ""
            let was = reader[inputs.was.row(pupil.id.text)] ?? ""
            guard let typed = reader.has(field) ? reader.read(field, noting: &errors) : was else { continue }
            let proposal = read.standings[pupil.id]?.proposal
            let filling = all ?? (reader.has(inputs.fill) ? read.filling(pupil.id) : nil)
            if typed.isEmpty, now.isEmpty, !read.lock.isCorrected, let filling {
                let seen: Input<String?> = inputs.seen.row(pupil.id.text)
                if all == nil, reader.has(seen), reader[seen] != filling {
                    errors[field] = visit.tr("The marks have changed since you opened the page: %@ is proposed now.", filling)
                }
                cells.append(.init(person: pupil.id, entry: ResultEntry(value: filling, reason: nil), proposal: proposal))
                continue
            }
            guard typed != was, typed != now else { continue }
            guard read.sets(pupil.id) else {
                errors[field] = visit.tr("The pupil does not take this subject here.")
                continue
            }
            guard now == was else {
                errors[field] = visit.tr("Meanwhile «%@» was written here (%@). Save again if yours is to stay.", now, known?.by ?? "")
                continue
            }
            guard let entry = try? ResultEntry(typed, by: read.rules) else {
                errors[field] =
                    read.behaviour.map { visit.tr("Behaviour is one of these: %@.", $0.values.joined(separator: ", ")) }
                    ?? read.kind.hint(visit)
                    ?? (read.rules.givesOnes
                        ? visit.tr("No such mark. Type 5, 4, 3, 2, 1, н/а, осв, зач or незач; a reason may follow.")
                        : visit.tr("No such mark. Type 5, 4, 3, 2, н/а, осв, зач or незач; a reason may follow."))
                continue
            }
            if read.record.name.grade == 1, read.behaviour == nil, entry.value.flatMap({ Int($0) }) != nil {
                errors[field] = visit.tr("The first grade has no marks.")
            } else if let scale = read.behaviour, let value = entry.value, !scale.values.contains(value) {
                errors[field] = visit.tr("Behaviour is one of these: %@.", scale.values.joined(separator: ", "))
            } else if let value = entry.value, !read.kind.accepts(value) {
                errors[field] = read.kind.hint(visit)
            } else if read.corrected.contains(pupil.id), known != nil, entry.value != known?.value,
                entry.reason == nil || entry.reason == known?.reason
            {
                errors[field] = visit.tr("Families know this mark: write after it why it is corrected.")
            } else if entry.departs(from: proposal), entry.reason == nil {
                errors[field] = visit.tr("%@ was proposed: write after the mark why it is another.", proposal ?? "")
            } else {
                cells.append(.init(person: pupil.id, entry: entry, proposal: proposal))
            }
        }
        try errors.throwIfAny()
        return cells
    }
}
