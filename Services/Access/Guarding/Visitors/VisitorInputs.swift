import Foundation
import Kernel
import Web

/// The fields that describe a visitor.
struct VisitorInputs: Inputs {
    /// The longest validity of a pass; somebody who comes for over a year belongs to the staff.
    private static let maximumDays = 366

    let name = Input.line("name", .tr("Who comes"), maximumLength: 120).ifEmpty(.tr("Write who comes."))
    let host = Input.lookup("host", .tr("To whom")).assisted(suggestions: "hosts").optional
    let purpose = Input.line("purpose", .tr("What for"), maximumLength: 120).or("")
    /// The first day of the visit; today if left empty.
    let from = Input.day("from", .tr("Day")).checked(.tr("This day has passed.")) { day, visit in day >= visit.today }.optional
    let until = Input.day("until", .tr("Last day"), hint: .tr("For whoever comes on several days.")).optional
    let begins = Input.time("begins", .tr("Comes at")).optional
    let ends = Input.time("ends", .tr("Goes by")).optional
    let document = Input.line(
        "document", .tr("Document"), maximumLength: 120,
        hint: .tr("Only where your school's rules ask for it. Otherwise he shows it to the guard, and nobody copies it.")
    ).or("")

    /// Reads the submitted form; `own` is the host when it names none.
    ///
    /// - Throws: `FieldErrors`, with all validation errors at once.
    func facts(in reader: FormReader, own: UUID?, among hosts: Hosts) throws -> Visitor.Facts {
        let visit = reader.visit
        var errors = FieldErrors()
        var person = own
        switch reader.read(host, noting: &errors).map(hosts.find) {
        case nil: break
        case .one(let found): person = found
        case .several: errors[host] = visit.tr("Several people are called so: write surname and name.")
        case .nobody: errors[host] = visit.tr("Nobody who works here is called so.")
        }
        let first: Day = reader.read(from, noting: &errors) ?? visit.today
        let last: Day = reader.read(until, noting: &errors) ?? first
        if errors[from] == nil {
            if last < first { errors[until] = visit.tr("The last day is before the first.") }
            if last > first + Self.maximumDays { errors[until] = visit.tr("A pass holds for a year at most.") }
        }
        let comes: TimeOfDay? = reader.read(begins, noting: &errors)
        let goes: TimeOfDay? = reader.read(ends, noting: &errors)
        if let comes, let goes, goes <= comes { errors[ends] = visit.tr("He goes before he comes.") }
        let (name, purpose, document) = try reader.read(name, purpose, document, besides: errors)
        return Visitor.Facts(
            name: name, purpose: purpose, document: document, host: person, from: first, until: last, begins: comes, ends: goes)
    }
}
