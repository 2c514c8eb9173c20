import Foundation
import Kernel
import Web

/// The certificate number, name and birthday that a family enters, in an application or in the settings.
struct GivenChild: Sendable, Equatable {
    let certificate: String
    let fullName: String
    let born: Day

    struct Fields: Inputs {
        let certificate = Input.digits("certificate", .tr("Number of the certificate"), count: 10, hint: .tr("Ten digits."))
            .explained(.tr("The ten digits shown on the certificate."))
        let name = GivenChild.name.ifEmpty(GivenChild.wholeName).checked(GivenChild.wholeName) { name, _ in name.contains(" ") }
        let born = Input.day("born", .tr("Born on"))
            .checked(GivenChild.birthday) { day, visit in
                day <= visit.today && AppliedGroup.age(born: day, on: visit.today) <= GivenChild.oldest
            }
            .explained(GivenChild.birthday)
    }

    static let inputs = Fields()
    /// The field for a child's full name without further checks, as an organisation's form uses it.
    static let name = Input.line("name", .tr("The child's full name"), maximumLength: 150)
    private static let wholeName = Phrase.tr("Surname, given name and patronymic, as on the certificate.")
    private static let birthday = Phrase.tr("Enter the child's date of birth.")
    private static let oldest = 20

    /// Reads the three fields; throws `FieldErrors` with all their errors, together with `others`.
    init(_ reader: FormReader, besides others: FieldErrors = FieldErrors()) throws {
        (certificate, fullName, born) = try reader.read(Self.inputs.certificate, Self.inputs.name, Self.inputs.born, besides: others)
    }

    /// The three fields, filled with what was typed or what is known.
    static func fields(_ known: Known, _ form: FormRenderer) -> [Field] {
        [form.field(inputs.certificate, known.certificate), form.field(inputs.name, known.fullName), form.field(inputs.born, known.born)]
    }

    /// The stored values with which the form is prefilled.
    struct Known: Sendable {
        let certificate: String?
        let fullName: String?
        let born: Day?
    }
}
