import Events
import Foundation
import Kernel
import Web

/// Where classes go and who leads them. A form sends only some rows.
struct YearClassInputs: Inputs {
    /// The next name of each of this year's classes; empty, or «выпуск», for one that finishes.
    let destination = Input.line("to-{row}", maximumLength: 40).or("")
    /// The class teacher of each of next year's classes, with the class name as the row.
    let teacher = Input.identifier("teacher-{row}").optional
    /// Whether the form stands on the preview, and leads back there.
    let isOfPreview = Input.tick("preview")
}

/// One decision for the pupils who are ticked.
struct YearDecisionInputs: Inputs {
    let pupils = Input.identifier("pupil").many.checked(.tr("Tick the pupils whom it concerns.")) { pupils, _ in !pupils.isEmpty }
    /// A decision's raw value, or ``proposed``.
    let decision = Input<String>.choice(
        "decision", .tr("Decision"),
        among: (YearDecision.allCases.map(\.rawValue) + [Self.proposed]).map { (text: $0, value: $0, title: nil) })
    let schoolClass = Input.className("class", .tr("Into class"), hint: .tr("Only if not with the classmates.")).optional
    let reason = Input<LeavingReason>.choice("reason", .tr("Why the pupil leaves"), of: LeavingReason.allCases).optional
    let elsewhere = Input.line("elsewhere", .tr("Where to"), maximumLength: 200, hint: .tr("A school, or a town and region.")).optional

    /// Takes an earlier decision back.
    static let proposed = "proposed"
}

/// A newcomer with one of his parents.
struct YearNewcomerInputs: Inputs {
    let person = PersonInputs()
    let birth = Input.birth
    let schoolClass = Input.className("class", .tr("Class in the new year"))
    let parent = Input.line(
        "parent", .tr("Parent: surname, name, patronymic"), maximumLength: 240,
        hint: .tr("For a second parent, enter the same child once more.")
    ).optional
    let relation = ParentInputs().relation
    let phone = ParentInputs().phone
    let email = ParentInputs().email
}

/// The day of the change, and what is signed for it.
struct YearPaperInputs: Inputs {
    let day = Input.day("day", .tr("First day in the new classes")).optional
    let isNow = Input.tick("now")
    /// The number of each order, with the kind of order as the row.
    let number = Input.paperNumber("{row}-number", .tr("Number of the order")).optional
    let signed = Input.day("signed", .tr("Date of the orders")).optional
    let council = Input.paperNumber("council", .tr("Minutes of the council, number")).optional
    let councilDay = Input.day("council-day", .tr("Date of the council")).optional

    /// The papers of a change on this day; numbers may be left for later.
    func papers(for day: Day?, in reader: FormReader, noting errors: inout FieldErrors) -> YearChange.Papers {
        let visit = reader.visit
        var papers = YearChange.Papers(signedOn: reader.read(signed, noting: &errors))
        for kind in YearChange.Papers.kinds {
            papers.numbers[kind.rawValue] = reader.read(number.row(kind.rawValue), noting: &errors)
        }
        let minutes = reader.read(council, noting: &errors)
        let met = reader.read(councilDay, noting: &errors)
        papers.council = SignedPaper(minutes, on: met)
        if !papers.numbers.isEmpty, papers.signedOn == nil, errors[signed] == nil {
            errors[signed] = visit.tr("Write the date of the orders.")
        }
        if minutes != nil, met == nil, errors[councilDay] == nil { errors[councilDay] = visit.tr("Write the date of the council.") }
        if minutes == nil, met != nil, errors[council] == nil { errors[council] = visit.tr("Write the number of the minutes.") }
        guard let day else { return papers }
        if let date = papers.signedOn, !(day - 365...day).contains(date) {
            errors[signed] = visit.tr("Orders are signed by the day on which they take effect, within the year before it.")
        }
        if let met, !(day - 365...max(day - 365, papers.signedOn ?? day)).contains(met) {
            errors[councilDay] = visit.tr("The council meets before the orders are signed, within the same year.")
        }
        return papers
    }
}

extension Input<ClassName> {
    /// A class that may not be open yet.
    static func className(_ name: String, _ label: Phrase, hint: Phrase? = nil) -> Input {
        Input<String>.line(name, label, maximumLength: 40, hint: hint)
            .converted(.tr(EntryRefused.gradeUnknown.text), read: { ClassName($0) }, written: { $0.compact })
            .checked(.tr(EntryRefused.gradeUnknown.text)) { name, _ in (1...12).contains(name.grade) }
    }
}
