import Events
import Foundation
import Kernel
import Tables
import Web

/// The name, gender and number inputs that all person forms share.
struct PersonInputs: Inputs {
    /// The surname, or the whole name.
    let surname = Input.line("surname", .tr("Surname"), maximumLength: 3 * maximumNameLength + 2).ifEmpty(.tr("Write the surname."))
    let given = Input.line("given", .tr("Name"), maximumLength: maximumNameLength).or("")
    let patronymic = Input.line("patronymic", .tr("Patronymic"), maximumLength: maximumNameLength).or("")
    let gender = Input<Gender>.choice("gender", .tr("Gender"), of: [.female, .male]).optional
    let number = Input.line("number", .tr("Number in the lists"), maximumLength: 300).optional

    private static let maximumNameLength = NameRule.maximumLength

    /// Reads the name, splitting one that was pasted whole into the surname field.
    ///
    /// An invalid name is returned too, so that later checks can add their errors.
    func name(in reader: FormReader, noting errors: inout FieldErrors) -> PersonName? {
        let visit = reader.visit
        let last = reader.read(surname, noting: &errors)
        let first = reader.read(given, noting: &errors)
        let middle = reader.read(patronymic, noting: &errors)
        guard let first, let middle else { return nil }
        var name = PersonName(surname: last ?? "", given: first, patronymic: middle)
        if let last, first.isEmpty, middle.isEmpty, last.contains(" ") {
            // A birthday or a second person was pasted with the name.
            let hasMore =
                last.contains(",") || last.split(separator: " ").contains { $0.count(where: \.isNumber) > $0.count(where: \.isLetter) }
            guard !hasMore, let whole = WrittenName(last).likeliest else {
                errors[surname] = visit.tr("Write surname, name and patronymic each into its own field.")
                return nil
            }
            name = whole
        }
        if name.given.isEmpty { errors[given] = visit.tr("Write the name.") }
        for (input, word) in [(surname, name.surname), (given, name.given), (patronymic, name.patronymic ?? "")] {
            if let fault = NameRule.fault(of: word) { errors[input] = visit.tr(fault.text) }
        }
        return name.withCapitals.withoutDash
    }

    /// Returns the chosen gender, or else the one inferred from the name; notes an error if the name is unclear.
    func gender(of name: PersonName?, in reader: FormReader, noting errors: inout FieldErrors) -> Gender? {
        if let chosen = reader[gender] { return chosen }
        guard let name else { return nil }
        if let told = Gender(toldBy: name) { return told }
        errors[gender] = reader.visit.tr("The name does not say it: choose.")
        return nil
    }
}

/// The form of a new pupil.
struct PupilInputs: Inputs {
    let person = PersonInputs()
    let schoolClass = Input.identifier("class", .tr("Class")).explained(.tr("Choose the class."))
    let since = Input.firstDay
    let birth = Input.birth
    let namesake = Input.namesake
}

/// The form that corrects what is known of somebody. Class and birth date may be left out.
struct CorrectionInputs: Inputs {
    let person = PersonInputs()
    let schoolClass = Input.identifier("class", .tr("Class")).optional
    let since = Input.firstDay
    let birth = Input.birth.optional
}

/// The form of a new member of staff.
struct StaffInputs: Inputs {
    let person = PersonInputs()
    let phone = Input.phone
    let email = Input.email
    let roles = Input<Role>.choice("role", of: Role.ofSchools).many
        .checked(.tr("Choose what the person does at the school.")) { roles, _ in !roles.isEmpty }
    let className = Input.line("class", .tr("Class, for a class teacher or tutor"), maximumLength: 40).or("")
    let subjects = Input.line(
        "subject", .tr("Subjects, for a teacher"), maximumLength: 300, hint: .tr("Several with commas between them.")
    ).assisted(suggestions: "subjects").or("")
    let namesake = Input.namesake
}

/// The form of a pupil's parent.
struct ParentInputs: Inputs {
    let person = PersonInputs()
    let relation = Input.line("relation", .tr("Relation to the child"), maximumLength: 40, hint: .tr("Mother, father, guardian.")).optional
    let phone = Input.phone
    let email = Input.email
    let namesake = Input.namesake
}

/// The contacts that the school holds for a parent. An empty field removes one, and a missing field keeps it.
struct ContactInputs: Inputs {
    let phone: Input<String?> = Input.phone
    let email: Input<String?> = Input.email
}

/// The form that takes a leaver back; without its fields he returns today to his last class.
struct ReturnInputs: Inputs {
    let schoolClass: Input<UUID?> = Input.identifier("class", .tr("Class")).optional
    let since: Input<Day?> = Input.firstDay
}

extension Input<String?> {
    fileprivate static var phone: Input {
        Input<String>.line("phone", .tr("Mobile phone"), maximumLength: 40).assisted(type: "tel")
            .converted(.tr("Write a number like +7 916 123-45-67."), read: { PhoneNumber($0)?.text }, written: { $0 }).optional
    }

    fileprivate static var email: Input {
        Input<String>.line("email", .tr("E-mail"), maximumLength: 254).assisted(type: "email")
            .converted(.tr("Write an address like name@example.org."), read: { EmailAddress($0)?.text }, written: { $0 }).optional
    }
}

extension Input<Day?> {
    /// A pupil's first day in his class.
    fileprivate static var firstDay: Input { dayOfChange("since", .tr("In the class since")) }

    /// A day on which a pupil came or left. Rights and lists change at once, so it cannot be a day to come.
    static func dayOfChange(_ name: String, _ label: Phrase) -> Input {
        Input<Day>.day(name, label)
            .checked(.tr("Write today or an earlier day of the pupil's school years.")) { day, visit in
                day <= visit.today && visit.today.year - day.year < 15
            }.optional
    }
}

extension FormReader {
    /// Reads a pupil's first day: `notSaid` if the form lacks the field, `beforeRecords` if it is empty.
    func firstDay(_ input: Input<Day?>, noting errors: inout FieldErrors) -> FirstDay {
        guard has(input) else { return .notSaid }
        return read(input, noting: &errors).map(FirstDay.on) ?? .beforeRecords
    }
}

extension Input<String> {
    /// The answer to the question about people of the same name, as ``Namesake/Answer`` reads it.
    static var namesake: Input { line("namesake", maximumLength: 36).or("") }
}

extension Input<Day> {
    /// The field of a birth date, for pages; handlers read ``birth(on:)``.
    static var birth: Input { day("birth", .tr("Born")) }

    /// A birth date, written as in the school's lists: two digits of a year never mean the future.
    static func birth(on today: Day) -> Input {
        Input<String>.line(birth.name, maximumLength: 60)
            .converted(.tr("Write a day like 14.05.2013."), read: { try? WrittenDay($0, lastYear: today.year).day }, written: { $0.iso })
            .checked(.tr("Nobody was born on this day who learns or works here.")) { day, _ in day < today && today.year - day.year < 120 }
            .ifEmpty(.tr("Write the birth date."))
    }
}

extension FieldErrors {
    /// Creates the error that shows a refusal beside its form field.
    init(_ refused: EntryRefused, _ visit: Visit) { self.init([refused.field: visit.tr(refused.text)]) }
}
