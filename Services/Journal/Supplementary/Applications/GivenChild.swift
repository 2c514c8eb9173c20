import Foundation
import Kernel
import Web

/// What a family writes about a child's certificate, in an application and in its settings.
struct GivenChild: Sendable, Equatable {
    let certificate: String
    let fullName: String
    let born: Day

    struct Fields: Inputs {
        let certificate = Input.digits("certificate", .tr("Number of the certificate"), count: 10, hint: .tr("Ten digits."))
            .explained(.tr("The ten digits that stand on the certificate."))
        let name = GivenChild.name.ifEmpty(GivenChild.wholeName).checked(GivenChild.wholeName) { name, _ in name.contains(" ") }
        let born = Input.day("born", .tr("Born on"))
            .checked(GivenChild.birthday) { day, visit in
                day <= visit.today && AppliedGroup.age(born: day, on: visit.today) <= GivenChild.oldest
            }
            .explained(GivenChild.birthday)
    }

    static let inputs = Fields()
    /// Any name, as an organisation asks for it.
    static let name = Input.line("name", .tr("The child's full name"), maximumLength: 150)
    private static let wholeName = Phrase.tr("Surname, given name and patronymic, as on the certificate.")
    private static let birthday = Phrase.tr("The day on which the child was born.")
    private static let oldest = 20

    /// - Throws: `FieldErrors` with everything that is wrong, `others` among it.
    init(_ reader: FormReader, besides others: FieldErrors = FieldErrors()) throws {
        (certificate, fullName, born) = try reader.read(Self.inputs.certificate, Self.inputs.name, Self.inputs.born, besides: others)
    }

    /// The three fields, filled with what was typed or what is known.
    static func fields(_ known: Known, _ form: FormRenderer) -> [Field] {
        [form.field(inputs.certificate, known.certificate), form.field(inputs.name, known.fullName), form.field(inputs.born, known.born)]
    }

    /// What is known of a child before anybody writes.
    struct Known: Sendable {
        let certificate: String?
        let fullName: String?
        let born: Day?
    }
}
