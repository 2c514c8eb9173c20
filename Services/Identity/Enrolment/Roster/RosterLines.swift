import Directory
import Events
import Kernel
import Tables

/// A line of `school.csv`: school, name, time_zone, modules; and, if the school wants it, password_signs (D-03; a new school allows them) and second_factor.
struct SchoolLine: Equatable, Sendable {
    let code: String
    let name: String
    /// Nil where the line names none: a new school is then in Moscow's, and a known one keeps its own.
    let zone: SchoolZone?
    /// Nil where the file lacks the column; empty for all modules.
    let modules: [String]?
    /// Nil unless the modules name `gradebook` or `no-gradebook`; `modules` has neither.
    let keepsMarksElsewhere: Bool?
    /// Nil where the line names no system, which keeps the stored one.
    let outsideGradebook: OutsideGradebook?
    let allowsPasswordSigns: Bool?
    /// Whether staff who handle money or people need the second step.
    let needsSecondFactor: Bool?

    init(_ row: Table.Row) throws {
        code = try row.required("school")
        name = try row.required("name")
        zone = row["time_zone"].isEmpty ? nil : SchoolZone(row["time_zone"])
        guard zone != nil || row["time_zone"].isEmpty else {
            throw LineRefused("This is no time zone: write it like Europe/Moscow.", at: "time_zone")
        }
        let named: [String] = row["modules"].split(separator: ";").map(\.trimmed).filter { !$0.isEmpty }
        let choices: Set<String> = Set(named).intersection([ChooseGradebook.module, SchoolRecord.withoutGradebook])
        guard choices.count < 2 else { throw LineRefused("Write gradebook or no-gradebook, but not both.", at: "modules") }
        modules = row.lacks("modules") ? nil : named.filter { !choices.contains($0) }
        keepsMarksElsewhere = choices.first.map { $0 == SchoolRecord.withoutGradebook }
        outsideGradebook = try Self.gradebook(in: row)
        switch row["password_signs"].lowercased() {
        case "": allowsPasswordSigns = nil
        case "yes", "allowed", "да": allowsPasswordSigns = true
        case "no", "forbidden", "нет": allowsPasswordSigns = false
        default: throw LineRefused("Write yes or no.", at: "password_signs")
        }
        switch row["second_factor"].lowercased() {
        case "": needsSecondFactor = nil
        case "yes", "required", "да": needsSecondFactor = true
        case "no", "free", "нет": needsSecondFactor = false
        default: throw LineRefused("Write yes or no.", at: "second_factor")
        }
    }

    /// What the line says of the gradebook, for its fingerprint; empty where it says nothing.
    var gradebookFingerprint: String {
        (keepsMarksElsewhere.map { "|elsewhere=\($0)" } ?? "") + (outsideGradebook.map { "|\($0.name)|\($0.address)" } ?? "")
    }

    private static func gradebook(in row: Table.Row) throws -> OutsideGradebook? {
        let name: String = row["gradebook_name"]
        let typed: String = row["gradebook_address"]
        guard !name.isEmpty || !typed.isEmpty else { return nil }
        guard !name.isEmpty, !typed.isEmpty else {
            throw LineRefused("Write both the name and the address, or neither.", at: name.isEmpty ? "gradebook_name" : "gradebook_address")
        }
        guard name.count <= ChooseGradebook.maximumNameLength else {
            throw LineRefused("The name is too long for the menu.", at: "gradebook_name")
        }
        guard let address: String = ChooseGradebook.address(typed) else {
            throw LineRefused("Write an address that begins with https://.", at: "gradebook_address")
        }
        return OutsideGradebook(name: name, address: address)
    }
}

/// A line of `classes.csv`: school, class.
struct ClassLine: Equatable, Sendable {
    var school: String
    let name: ClassName

    init(_ row: Table.Row) throws {
        school = row["school"]
        name = try row.className("class")
    }
}

/// Who a line is about, in every file that names people.
///
/// The number means somebody within one school.
struct RosterPerson: Equatable, Sendable {
    /// Empty in a list without numbers, until it is known who is meant.
    var number: String
    let name: PersonName
    let gender: Gender
    /// Whether the list leaves the gender to be told from the name.
    private(set) var isGenderGuessed = false
    /// What the list has no column for. It is no part of who the person is.
    var lacking: Set<UpsertPeople.Detail> = []

    static func == (left: RosterPerson, right: RosterPerson) -> Bool {
        left.number == right.number && left.name == right.name && left.gender == right.gender
            && left.isGenderGuessed == right.isGenderGuessed
    }

    init(number: String, name: PersonName, gender: Gender, isGenderGuessed: Bool = false) {
        self.isGenderGuessed = isGenderGuessed
        self.number = number
        self.name = name
        self.gender = gender
    }

    /// - Parameters:
    ///   - surname: another column in which it may stand.
    ///   - typed: the gender for a row that has none.
    init(_ row: Table.Row, number column: String, surname other: String = "surname", typed: Gender? = nil) throws {
        if let why = row.refusal(of: column) { throw LineRefused(why, at: column) }
        if let why = row.refusal(of: "surname") { throw LineRefused(why, at: "surname") }
        let name = PersonName(
            surname: row[other].isEmpty ? try row.required("surname") : row[other], given: try row.required("given_name"), patronymic: row["patronymic"])
        let relation: String = column == "guardian_number" ? row["relation"] : ""
        try self.init(number: row[column], name: name, in: row, gender: "gender", relation: relation, typed: typed)
        if row.lacks("patronymic") { lacking.insert(.patronymic) }
    }

    /// - Parameters:
    ///   - column: of the gender.
    ///   - relation: of an adult to a child.
    init(
        number: String, name: PersonName, in row: Table.Row, gender column: String, relation: String,
        typed: Gender? = nil
    ) throws {
        if let fault = NameRule.fault(of: name) { throw LineRefused(fault.text) }
        self.number = number
        self.name = name
        switch row[column] {
        case "f": gender = .female
        case "m": gender = .male
        case "":
            let (byName, byRelation) = (Gender(toldBy: name), Gender(relation: relation))
            guard let told = typed ?? byName ?? byRelation else {
                throw LineRefused("The name does not say whether it is a woman or a man: write f or m.", at: column)
            }
            gender = told
            isGenderGuessed = typed == nil && byRelation != told
            if isGenderGuessed, row.lacks(column) { lacking.insert(.gender) }
        default: throw LineRefused("Write f for a woman or a girl, m for a man or a boy.", at: column)
        }
    }

    /// The part of the line that says who somebody is: when it is the same as last time nothing is changed.
    var fingerprint: String { "\(name.surname)|\(name.given)|\(name.patronymic ?? "")|\(gender.rawValue)" }
}

/// How somebody can be reached; both parts may be missing.
struct RosterContact: Equatable, Sendable {
    let phone: String?
    let email: String?
    /// Whether the list has no column for the phone, or for the e-mail address. The stored one then stays.
    private(set) var lacksPhone: Bool = false
    private(set) var lacksEmail: Bool = false

    static func == (left: RosterContact, right: RosterContact) -> Bool { left.phone == right.phone && left.email == right.email }

    init(phone: String? = nil, email: String? = nil, lacksPhone: Bool = false, lacksEmail: Bool = false) {
        self.lacksPhone = lacksPhone && phone == nil
        self.lacksEmail = lacksEmail && email == nil
        self.phone = phone
        self.email = email
    }

    /// - Parameters:
    ///   - owner: who the adult is to the child, for a cell that says whose each number is.
    ///   - shared: further columns in which such a cell may have the adult's number.
    init(
        _ row: Table.Row, phone phoneColumn: String = "phone", email emailColumn: String = "email",
        of owner: NamedPhones.Owner? = nil, orIn shared: [String] = []
    ) throws {
        let named: NamedPhones? = owner == nil ? nil : NamedPhones(row[phoneColumn])
        if let owner, named != nil || row[phoneColumn].isEmpty {
            let cells: [NamedPhones] = ([phoneColumn] + shared).compactMap { NamedPhones(row[$0]) }
            let unnamed: PhoneNumber? = named?.phones.first.flatMap { $0.owner == nil ? $0.number : nil }
            phone = (cells.compactMap { $0.number(of: owner) }.first ?? unnamed)?.text
        } else if row[phoneColumn].isEmpty {
            phone = nil
        } else {
            guard let number = PhoneCell.read(row[phoneColumn])?.first else { throw row.noPhone(at: phoneColumn) }
            phone = number.text
        }
        if row[emailColumn].isEmpty {
            email = nil
        } else {
            guard let address = EmailAddress(row[emailColumn]) else {
                throw LineRefused("This is no e-mail address: write one like name@example.org.", at: emailColumn)
            }
            email = address.text
        }
        lacksPhone = phone == nil && row.lacks(phoneColumn)
        lacksEmail = row.lacks(emailColumn)
    }

    /// Phone and e-mail as people read them.
    var shown: [String] { [phone.map(PhoneNumber.spaced), email].compactMap(\.self) }

    /// What two lines about one person say together; nil where they contradict each other.
    func joined(with other: RosterContact) -> RosterContact? {
        guard phone == nil || other.phone == nil || phone == other.phone, email == nil || other.email == nil || email == other.email else { return nil }
        return RosterContact(
            phone: phone ?? other.phone, email: email ?? other.email, lacksPhone: lacksPhone && other.lacksPhone,
            lacksEmail: lacksEmail && other.lacksEmail)
    }

    var fingerprint: String { "\(phone ?? "")|\(email ?? "")" }

    /// What the school's list said when it was last brought.
    init(fingerprint: String) {
        let parts = fingerprint.split(separator: "|", maxSplits: 1, omittingEmptySubsequences: false).map { $0.isEmpty ? nil : String($0) }
        self.init(phone: parts.count == 2 ? parts[0] : nil, email: parts.count == 2 ? parts[1] : nil)
    }
}

/// A line of `pupils.csv`: school, class, pupil_number, surname, given_name, patronymic, gender, birth_date.
struct PupilLine: Equatable, Sendable {
    /// By which two lines are known to be about one pupil.
    var key: String { person.number.isEmpty ? "\(person.name.full), \(birthDate)" : person.number }

    var school: String
    let className: ClassName
    var person: RosterPerson
    let birthDate: Day
    /// The day of admission to the school. Like the address it is no part of the ``fingerprint``: many lists lack both.
    private(set) var admittedOn: Day?
    private(set) var address: String?
    /// Whether the number is another system's identifier, which a command never puts in place of the school's own.
    var hasIdentifier: Bool = false

    static let longestAddress: Int = 300
    static let noBirthDate: String = "No pupil was born on this day: check the year."

    /// A spreadsheet puts this year behind a day that was typed without one.
    static func isBirthDate(_ day: Day, today: Day) -> Bool { (3..<100).contains(today.year - day.year) }

    init(school: String, className: ClassName, person: RosterPerson, birthDate: Day) {
        self.school = school
        self.className = className
        self.person = person
        self.birthDate = birthDate
    }

    init(_ row: Table.Row, today: Day, typed: TypedCells? = nil) throws {
        school = row["school"]
        className = try row.className("class")
        person = try RosterPerson(row, number: "pupil_number", typed: typed?.gender)
        let added: Day? = row["birth_date"].isEmpty ? typed?.birthDate : nil
        guard let day = try added ?? Day(row.required("birth_date")) else {
            throw LineRefused(row.refusal(of: "birth_date") ?? Sentence("Enter a date like 14.05.2013."), at: "birth_date")
        }
        guard Self.isBirthDate(day, today: today) else { throw LineRefused(Self.noBirthDate, at: "birth_date") }
        birthDate = day
        admittedOn = Day(row["admitted_on"]).flatMap { $0.year - day.year >= 3 && $0 <= today ? $0 : nil }
        let written: String = row["address"]
        let isAddress: Bool = written.contains(where: \.isLetter) && !written.contains("@") && written.canBeKept
        address = isAddress && written.count <= Self.longestAddress ? written : nil
    }

    var fingerprint: String { "\(person.fingerprint)|\(birthDate)|\(school)|\(className.grade)\(className.letter)" }
}

/// A line of `guardians.csv`: one child of one guardian. Lines with the same guardian_number are the same person.
struct GuardianLine: Equatable, Sendable {
    /// How a list says whose guardian somebody is.
    enum Child: Equatable, Sendable {
        /// With the name that stands beside the number, if one does.
        case number(String, PersonName?)
        case name(PersonName, ClassName?)
        /// The pupil whom this line of the same file enters.
        case line(Int)

        /// - Parameter column: of the child's name.
        init(_ row: Table.Row, name: PersonName?, column: String) throws {
            guard row["pupil_number"].isEmpty else {
                self = .number(row["pupil_number"], name)
                return
            }
            guard let name else {
                _ = try row.required(column, orElse: "pupil_number")
                throw LineRefused("Write the child's surname and name, or the number in the lists.", at: column)
            }
            self = .name(name, row["class"].isEmpty ? nil : try row.className("class"))
        }
    }

    let child: Child
    /// Whether the child's number is another system's identifier, by which the school may not know the child.
    var hasIdentifier: Bool = false
    /// The code of the child's school, whose numbers the line has; a list may leave it out.
    var school = ""
    /// Empty until it is known who is meant, where the list gives no number.
    var pupilNumber = ""
    /// As the row has it beside the child's number.
    var childsClass: ClassName?
    var person: RosterPerson
    let relation: String
    /// Whether the list has no column for the relation, so that the stored one stays.
    var lacksRelation: Bool = false
    var contact: RosterContact

    init(child: Child, person: RosterPerson, relation: String, contact: RosterContact) {
        self.child = child
        self.person = person
        self.relation = relation
        self.contact = contact
        if case .number(let number, _) = child { pupilNumber = number }
    }

    init(_ row: Table.Row) throws {
        let written = WrittenName(row["pupil_name"])
        let child: Child = try Child(row, name: written.likeliest ?? written.readings.first, column: "pupil_name")
        let person: RosterPerson = try RosterPerson(row, number: "guardian_number", surname: "guardian_surname")
        let owner: NamedPhones.Owner = NamedPhones.Owner(relation: row["relation"], gender: person.gender)
        self.init(child: child, person: person, relation: row["relation"], contact: try RosterContact(row, of: owner))
        (school, childsClass) = (row["school"], ClassName(row["class"]))
        lacksRelation = row.lacks("relation")
    }

    /// By which two lines are known to say the same.
    var key: String {
        guard case .name(let name, let className) = child else { return "\(person.number)\(person.name.full) of \(pupilNumber)" }
        return "\(person.number)\(person.name.full) of \(name.full)\(className.map { " \($0.compact)" } ?? "")"
    }
}

/// A line of `staff.csv`: one role of one person; class where the role has one, room where ID-09 should know it.
struct StaffLine: Equatable, Sendable {
    var school: String
    var person: RosterPerson
    let role: Role
    let className: ClassName?
    let subject: String
    var room: String
    var contact: RosterContact
    /// Whether the list has no column for the role's class, or for its subject. The line then stands for the stored ones.
    var lacksClass: Bool = false
    var lacksSubject: Bool = false
    /// Whether the list has no column that could name the class which somebody leads.
    var lacksLedClass: Bool = false

    private static let noPost = Sentence(
        "There is no such post here. There are: director, deputy head, teacher, class teacher, social pedagogue, psychologist, nurse, librarian, secretary, tutor, cashier, cook, guard, accountant."
    )

    /// - Parameter mapped: the school's own roles for unknown posts, by `RoleTitle.key(of:)`.
    /// - Returns: a line for each role: schools write several posts into one cell, and the class that somebody leads beside them.
    static func read(_ row: Table.Row, mapped: [String: Role]) throws -> [StaffLine] {
        var person = try RosterPerson(row, number: "staff_number")
        if row.lacks("room") { person.lacking.insert(.room) }
        let contact = try RosterContact(row)
        let written = try row.required("role")
        let own = row["class"].isEmpty ? nil : try row.className("class")
        var posts: [(role: Role, className: ClassName?)] = []
        let parts = RoleTitle.posts(in: written)
        for part in parts {
            let known: (role: Role, className: ClassName?)? = RoleTitle.read(part)
            guard let role: Role = known?.role ?? mapped[RoleTitle.key(of: part)] else {
                throw LineRefused(Self.noPost, at: "role")
            }
            // A class beside several posts is of the one that has a class.
            let takesClass: Bool = (parts.count == 1 && role != .employee) || Role.ofClass.contains(role)
            posts.append((role, known?.className ?? (takesClass ? own : nil)))
        }
        if !row["leads_class"].isEmpty, !posts.contains(where: { $0.role == .classTeacher }) {
            posts.append((.classTeacher, try row.className("leads_class")))
        }
        return try posts.map { role, className in
            if role == .classTeacher, className == nil { throw LineRefused("A class teacher needs a class.", at: "class") }
            return StaffLine(
                school: row["school"], person: person, role: role, className: className, subject: row["subject"], room: row["room"],
                contact: contact, lacksClass: className == nil && row.lacks("class"), lacksSubject: row.lacks("subject"),
                lacksLedClass: className == nil && row.lacks("class") && row.lacks("leads_class"))
        }
    }

    var fingerprint: String { "\(person.fingerprint)|\(room)" }
}

/// A line of `contacts.csv`: whom to ask about what at a school.
struct SchoolContactLine: Equatable, Sendable {
    var school: String
    let contact: SchoolContact
    let lacksPhone: Bool

    init(_ row: Table.Row) throws {
        school = row["school"]
        lacksPhone = row.lacks("phone")
        var phone = row["phone"]
        if !phone.isEmpty {
            guard let number = PhoneCell.read(phone)?.first else { throw row.noPhone(at: "phone") }
            phone = number.text
        }
        contact = SchoolContact(question: try row.required("question"), name: try row.required("name"), phone: phone)
    }

    /// Returns the contact with the phone that is stored for its question and name, if the list has no column of phones.
    func completed(from stored: [SchoolContact]) -> SchoolContact {
        guard lacksPhone else { return contact }
        return stored.first { $0.question == contact.question && $0.name == contact.name } ?? contact
    }
}

extension Table.Row {
    /// - Parameter other: what may stand there instead, for the message.
    fileprivate func required(_ column: String, orElse other: String? = nil) throws -> String {
        let value = self[column]
        guard !value.isEmpty else { throw LineRefused("%@ is empty", other ?? column, at: other ?? column) }
        guard value.count <= 200 else { throw LineRefused("This is longer than 200 characters.", at: column) }
        return value
    }

    fileprivate func className(_ column: String) throws -> ClassName {
        guard let name = ClassName(try required(column)) else {
            throw LineRefused(refusal(of: column) ?? Sentence("This is no class: write it like 7Б."), at: column)
        }
        return name
    }

    fileprivate func noPhone(at column: String) -> LineRefused {
        LineRefused(refusal(of: column) ?? Sentence("This is no phone number: write it like +7 916 123-45-67."), at: column)
    }
}
