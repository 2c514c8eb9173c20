import Events
import Foundation
import Kernel
import Web

/// The number and date of an order.
struct PaperInputs: Inputs {
    let number = Input.paperNumber("order", .tr("Number of the order")).optional
    let day = Input.orderDay("signed", .tr("Date of the order")).optional
    /// The order number that the user was warned belongs to another kind of order; resending it confirms the choice.
    let joined = Input.line("joined", maximumLength: 40).optional

    /// What ``mayJoin(in:)`` reads.
    var ofJoining: any Inputs { joined.and(number) }

    func mayJoin(in reader: FormReader) -> Bool { reader[joined] != nil && reader[joined] == reader[number] }

    /// Returns the value for ``joined``: the typed number, if it was refused as that of another kind of order.
    func asked(in form: FormRenderer) -> String? {
        form.errors[number] == form.visit.tr(OrderRefused.numberOfOtherKind.text) ? form.reader?[number] : nil
    }

    /// Reads the order's number and date; nil without a number, since the form prefills the date.
    func paper(in reader: FormReader, noting errors: inout FieldErrors) -> SignedPaper? {
        let text = reader.read(number, noting: &errors)
        let signed = reader.read(day, noting: &errors)
        if text != nil, signed == nil, errors[day] == nil { errors[day] = reader.visit.tr("Write the date of the order.") }
        return SignedPaper(text, on: signed)
    }

    /// Reads the order's number and date, both required.
    ///
    /// - Throws: ``FieldErrors``, including `others`.
    func neededPaper(in reader: FormReader, besides others: FieldErrors = FieldErrors()) throws -> SignedPaper {
        var errors = others
        let paper = paper(in: reader, noting: &errors)
        if reader[number] == nil, errors[number] == nil { errors[number] = reader.visit.tr("Write the number of the order.") }
        try errors.throwIfAny()
        guard let paper else { throw Problem.badRequest }
        return paper
    }
}

/// The inputs of an order line: effective date, reason, other school, and the order's number and date.
struct LineInputs: Inputs {
    let effective = Input.orderDay("effective", .tr("Takes effect on")).optional
    let reason = Input.leavingReason
    let elsewhere = Input.line("elsewhere", .tr("From or to where"), maximumLength: 200).or("")
    let paper = PaperInputs()
}

/// The form of a new order. Each kind has some of its fields.
struct NewOrderInputs: Inputs {
    let kind = Input.orderKind
    /// The class whose pupils are offered.
    let from = Input.identifier("from", .tr("Class of the pupils")).optional
    let pupils = Input.identifier("pupil").many
    let toClass = Input.identifier("class", .tr("Into the class")).optional
    let line = LineInputs()
    let councilNumber = Input.paperNumber("council", .tr("Number of the council's minutes")).optional
    let councilDay = Input.orderDay("council-on", .tr("Date of the council")).optional
    let isConditional = Input.tick("conditional")
    // A child who is new to the school.
    let person = PersonInputs()
    let birth = Input.birth.optional
    let namesake = Input.namesake

    /// The parameters of the page.
    var ofPage: any Inputs { kind.and(from, pupils, isConditional) }

    /// The fields of the order. A name is needed only for a child who is new to the school.
    var ofOrder: any Inputs {
        kind.and(pupils, toClass, line, councilNumber, councilDay, isConditional, person.conditional, birth, namesake)
    }

    func council(in reader: FormReader, noting errors: inout FieldErrors) -> SignedPaper? {
        let number = reader.read(councilNumber, noting: &errors)
        let day = reader.read(councilDay, noting: &errors)
        if (number == nil) != (day == nil), errors[councilNumber] == nil, errors[councilDay] == nil {
            errors[councilNumber] = reader.visit.tr("Write both the number of the minutes and the date of the council, or neither.")
        }
        return SignedPaper(number, on: day)
    }
}

/// The form that gives many waiting lines one order.
struct NumberingInputs: Inputs {
    let lines = Input.identifier("line").many
    let kind = Input.orderKind.optional
    let reason = Input.leavingReason
    let paper = PaperInputs()
}

extension Input<String> {
    /// Returns an input for a document number that drops a leading «№»: «№ 114-у» becomes «114-у».
    static func paperNumber(_ name: String, _ label: Phrase) -> Input {
        line(name, label, maximumLength: 40).converted(
            .tr("Write a number like 114-у."),
            read: { text in
                let number = String(text.drop { $0 == "№" || $0 == "#" || $0.isWhitespace })
                return number.contains { $0.isNumber || $0.isLetter } ? number : nil
            }, written: { $0 })
    }
}

extension Input<Day> {
    fileprivate static func orderDay(_ name: String, _ label: Phrase) -> Input {
        Input<Day>.day(name, label).checked(.tr("Write a day of the pupil's school years, at most a year ahead.")) { day, visit in
            day <= visit.today + 366 && visit.today.year - day.year < 15
        }
    }
}

extension Input<OrderKind> {
    static var orderKind: Input { choice("kind", of: Array(OrderKind.allCases)) }
}

extension Input<LeavingReason?> {
    fileprivate static var leavingReason: Input {
        Input<LeavingReason>.choice("reason", .tr("Reason"), of: Array(LeavingReason.allCases)).optional
    }
}

extension FormRenderer {
    /// The choice among the reasons for leaving (MV-4).
    func reasonField(_ input: Input<LeavingReason?>, _ value: LeavingReason? = nil, hint: String? = nil) -> Field {
        let reasons: [(value: LeavingReason?, title: String)] = LeavingReason.allCases.map { ($0, visit.tr($0.title)) }
        return field(input, .some(value), among: reasons, blank: value == nil ? visit.tr("not chosen") : nil, hint: hint)
    }

    /// Where a pupil comes from or goes to; nil for a kind of order that says neither.
    func elsewhereField(_ input: Input<String>, _ value: String? = nil, of kind: OrderKind) -> Field? {
        guard kind == .enrolment || kind.endsStudies else { return nil }
        return field(
            input, value, label: kind == .enrolment ? visit.tr("Comes from") : visit.tr("Goes to"),
            hint: visit.tr("A school, or only the place and region."))
    }
}
