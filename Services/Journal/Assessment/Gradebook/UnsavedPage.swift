import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// Answers a write whose lesson is not held: it lists what was not saved, and offers the subject's nearest lessons for it.
///
/// A browser gets its form back with a button for each lesson. `keypad/backlog.js` lists its own presses with these names and lessons.
struct UnsavedPage: Page {
    /// The form that is offered again.
    enum Kind {
        case lesson, extraHomework, presses
    }

    struct Entry: Encodable, Sendable, Equatable {
        let title: String
        let text: String
    }

    struct Name: Encodable, Sendable, Equatable {
        let pupil: String
        let name: String
    }

    struct Target: Encodable, Sendable, Equatable {
        let id: String
        let title: String
        /// Where the form or the presses are sent.
        let address: String
        /// The gradebook's table with this lesson open.
        let table: String
        /// Whether it is on the day of the lost lesson.
        let isSameDay: Bool
    }

    struct Words: Encodable, Sendable, Equatable {
        let reason: String
        let choice: String
        let discard: String
    }

    static let template: String = "gradebook/unsaved"
    /// How many lessons are offered before the lost one, and how many after it.
    private static let offered: Int = 3

    let title: String
    let section: String = "gradebook"
    let heading: String
    let subject: String
    let words: Words
    let names: [Name]
    let targets: [Target]
    private(set) var entries: [Entry] = []
    private(set) var fields: [KeypadPage.Hidden] = []
    /// The names of the files that came with the form, which have to be chosen again; nil for none.
    private(set) var files: String?

    /// Runs a write, and answers with this page if its named lesson is not held.
    static func answering(_ kind: Kind, _ visit: Visit, _ database: Database, to write: () async throws -> Answer) async throws -> Answer {
        do {
            return try await write()
        } catch let problem as Problem where problem.status == NamedLesson.gone.status {
            let reader: FormReader = try await visit.formReader()
            guard let named = try NamedLesson(reader) else { throw problem }
            return .page(try await UnsavedPage(kind, named, reader, database), problem.status)
        }
    }

    private init(_ kind: Kind, _ named: NamedLesson, _ reader: FormReader, _ database: Database) async throws {
        let visit: Visit = reader.visit
        let (learners, day) = try await database.read { tx -> (Learners, Day) in
            let all: Learners = try Learners(visit, in: tx)
            let day: Day = try all.place(visit).day
            let isOpen: Bool = all.only != nil || all.allow(subject: named.subject)
            guard isOpen, day == visit.today || all.timetable.calendar.notBeforeHorizon(day) == day else { throw Problem.notFound }
            return (try all.listing(Set(all.roll.pupils(from: day, to: day)).union(all.pupils.map(\.id)), in: tx), day)
        }
        title = visit.tr("Not saved")
        heading = "\(learners.heading(named.subject)), \(visit.format.date(day))"
        subject = named.subject
        words = Words(
            reason: visit.tr("This lesson is not held: it was cancelled, or the timetable has another subject in its place"),
            choice: visit.tr("Put into another lesson"), discard: visit.tr("Do not record"))
        names = learners.pupils.map { Name(pupil: $0.id.text, name: $0.listedName) }
        let nearest: [LessonKey] = Self.lessons(of: named.subject, around: day, learners)
        targets = (nearest.filter { $0.day == day } + nearest.filter { $0.day != day }).map { key in
            let address: String =
                switch kind {
                case .lesson: learners.address(key.day, key.number)
                case .extraHomework: learners.homeworkAddress(key.day, key.number)
                case .presses: learners.keypadAddress(key.day, key.number)
                }
            let hour: String = key.dayAndHour(learners.timetable.bell(key.number, of: key.classID, on: key.day), visit)
            return Target(
                id: key.lessonID.text, title: key.day == day ? visit.tr("%@ (the same day)", hour) : hour, address: address,
                table: TeacherAddress.gradebook(key.classID, named.subject, key.day, key.number, group: key.addressedGroup),
                isSameDay: key.day == day)
        }
        switch kind {
        case .lesson: keepLesson(reader, learners.pupils)
        case .extraHomework: keepExtraHomework(reader, learners.pupils)
        case .presses: keepPress(reader, learners.pupils)
        }
    }

    /// Returns the nearest lessons of a subject in the order of time. A substitute has no other lesson.
    private static func lessons(of subject: String, around day: Day, _ learners: Learners) -> [LessonKey] {
        guard learners.only == nil else { return [] }
        func steps(by direction: Int) -> [LessonKey] {
            let start: LessonKey = LessonKey(classID: learners.classID, day: day, number: -1)
            let keys = sequence(first: start) { key in
                learners.timetable.step(from: key, by: direction) { $0.subject == subject && learners.allow($0) }
            }
            return Array(keys.dropFirst().prefix(offered))
        }
        return steps(by: -1).reversed() + steps(by: 1)
    }

    private mutating func keep(_ name: String, _ value: String) { fields.append(KeypadPage.Hidden(name: name, value: value)) }

    /// Keeps what the teacher has typed, as if over empty fields, so that the other lesson asks before it replaces anything.
    private mutating func keepLesson(_ reader: FormReader, _ pupils: [ChildRecord]) {
        let inputs: LessonInputs = GradebookForm.inputs
        let form: FormRenderer = FormRenderer(for: reader.visit, typed: nil)
        let sent: [String: String] = inputs.sentTexts(reader)
        let own: [Field] = inputs.fields(nil, works: LessonWork.places, form) + [form.field(inputs.minutes, nil)]
        let cells: [(name: String, title: String)] = LessonWork.places.flatMap { place in
            pupils.map { (inputs.cells.cell($0.id, place: place).name, $0.listedName) }
        }
        // The cells of a further work need its title.
        let titles: [String] = inputs.works.filter { work in
            work.place != LessonWork.first
                && pupils.contains { inputs.cells.isChanged(inputs.cells.cell($0.id, place: work.place), in: reader) }
        }.map(\.title.name)
        for (name, title) in own.map({ ($0.name, $0.label) }) + cells {
            let was: Input<String?> = inputs.cells.was(name)
            guard let text = sent[name], !text.isEmpty, text != reader.sentText(of: was) || titles.contains(name) else { continue }
            entries.append(Entry(title: title, text: text))
            keep(name, text)
            keep(was.name, inputs.works.first?.weight.name == name ? LessonWork().weightText : "")
        }
        for name in inputs.works.map(\.points.name) + [inputs.isSpelled.name] {
            if let text = reader.form[name], !text.isEmpty { keep(name, text) }
        }
        keep(inputs.subject.name, subject)
        keep(inputs.isCarried.name, "1")
        noteFiles(reader)
    }

    private mutating func keepExtraHomework(_ reader: FormReader, _ pupils: [ChildRecord]) {
        let inputs: HomeworkForms.Fields = HomeworkForms.inputs
        guard let text = reader.sentText(of: inputs.text) else { return }
        let chosen: [String] = pupils.filter { reader[inputs.pupils]?.contains($0.id) == true }.map(\.listedName)
        entries = [Entry(title: chosen.isEmpty ? reader.visit.tr("Homework") : chosen.joined(separator: ", "), text: text)]
        keepAll(of: reader, except: [inputs.files.name])
        noteFiles(reader)
    }

    /// Keeps the single press of a page without scripts.
    private mutating func keepPress(_ reader: FormReader, _ pupils: [ChildRecord]) {
        let inputs: KeypadInputs = PressKey.inputs
        let isAbsence: Bool = reader[inputs.key] == .absent
        let named: [UUID] = isAbsence ? reader[inputs.away] ?? [] : reader[inputs.pupil].map { [$0] } ?? []
        guard let key = reader.sentText(of: inputs.key), isAbsence || CellKey.all.contains(where: { $0.text == key }) else { return }
        let words: [String: String] = ["absent": "н", "erase": "×", "comment": reader[inputs.comment] ?? ""]
        entries = pupils.filter { named.contains($0.id) }.map { Entry(title: $0.listedName, text: words[key] ?? key) }
        keepAll(of: reader, except: [inputs.ahead.name, inputs.isCarried.name] + reader.form.values.keys.filter { $0.hasPrefix("was-") })
        keep(inputs.isCarried.name, "1")
    }

    private mutating func keepAll(of reader: FormReader, except dropped: [String]) {
        let own: [String] = dropped + [NamedLesson.inputs.id.name, NamedLesson.inputs.subject.name]
        for (name, values) in reader.form.values.sorted(by: { $0.key < $1.key }) where !own.contains(name) {
            for value in values { keep(name, value) }
        }
    }

    private mutating func noteFiles(_ reader: FormReader) {
        let sent: [String] = (reader[HomeworkForms.inputs.files] ?? []).map(\.name)
        if !sent.isEmpty { files = sent.joined(separator: ", ") }
    }
}
