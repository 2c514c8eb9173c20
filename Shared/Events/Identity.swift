public import Foundation
public import Kernel

/// What a person does in a school or a municipality. Being somebody’s guardian is no role but a `Guardianship`.
public enum Role: String, DescribedEnum {
    case classTeacher
    case subjectTeacher
    case deputyHead
    case director
    case socialPedagogue
    case psychologist
    case nurse
    case librarian
    case secretary
    /// Keeps people and rights in order (куратор системы).
    case curator
    case tutor
    case cashier
    case kitchen
    case gateGuard = "guard"
    case accountant
    case operatorOfSystem = "operator"
    /// Works at the school, such as a cleaner: has a card and an account for meals, and no rights.
    case employee
    /// Sets a municipality's terms of certificates, reads its reports and appoints its staff (уполномоченный орган, CE-1).
    case authorisedBody
    /// Issues and activates a municipality's certificates (держатель реестра, CE-1).
    case registerKeeper
    /// Reads the figures of a municipality's schools, and enters their common rates and terms (CT-1).
    case educationOfficer
    /// Keeps a caterer's menu, prices and staff, and reads his portions, complaints and acts (CT-6).
    case catererManager
    /// Loads a caterer's bank statements, and reads his acts.
    case catererAccountant

    /// Those that are held at a municipality, and nowhere else.
    public static let ofMunicipalities: [Role] = [.authorisedBody, .registerKeeper, .educationOfficer]
    /// Those that are held at a caterer, and nowhere else.
    public static let ofCaterers: [Role] = [.catererManager, .catererAccountant]
    /// Those that are held at a school or an organisation.
    public static let ofSchools: [Role] = allCases.filter { !ofMunicipalities.contains($0) && !ofCaterers.contains($0) }
}

/// What of a child a guardian’s grant covers.
public enum Topic: String, DescribedEnum {
    case diary
    case attendance
    case meals
    case money
    case messages
    case portfolio
    case certificate
    /// What teachers write for the parents alone (JR-15).
    case remarks
}

/// The colour that stays a child’s everywhere.
public enum Accent: String, DescribedEnum {
    case sea
    case plum
    case moss
    case sky
    case clay
}

/// Whom to ask about what in a school.
public struct SchoolContact: Codable, Sendable, Hashable {
    /// What it is about, as the family reads it.
    public let question: String
    public let name: String
    public let phone: String

    public init(
        question: String, name: String, phone: String
    ) {
        self.question = question
        self.name = name
        self.phone = phone
    }
}

/// A school, the modules connected for it (SC-03) and whom to ask.
public struct SchoolChanged: VersionedEvent {
    public static let name = "identity.school.changed.v1"

    public let schoolID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let name: String
    /// The word by which lists and commands name the school; nil from an older publisher.
    public let code: String?
    /// IANA name, “Europe/Moscow”.
    public let timeZone: String
    /// Connected modules: meals, access, journal, notices …
    public let modules: [String]
    public let contacts: [SchoolContact]
    /// True for a municipality, which has staff but no classes, pupils or modules; nil in messages from before it was said.
    public let isMunicipality: Bool?
    /// The school's present municipality, which keeps the certificates of its pupils; nil where the school keeps them itself.
    public let municipalityID: UUID?
    /// The head of the school's official papers; nil from an older publisher.
    public let letterhead: SchoolLetterhead?
    /// The buildings, with the main one first; nil for a school with one building, and from an older publisher.
    public let buildings: [SchoolBuilding]?
    /// The first day on which the school is closed; nil for an open one. Its staff and families keep their access.
    public let closedOn: Day?
    /// The earlier names, the oldest first; nil for none.
    public let formerNames: [FormerSchoolName]?
    /// Where the school keeps its marks while `modules` has `no-gradebook`; nil if it has named no system.
    public let outsideGradebook: OutsideGradebook?
    /// True for a caterer, who has staff but no classes, pupils or modules; nil for all others.
    public let isCaterer: Bool?
    /// The past, present and future admissions of caterers to the school; nil for none.
    public let admissions: [CatererAdmission]?
    /// The school's past, present and future municipalities, the earliest first; nil from an older publisher.
    public let placements: [SchoolPlacement]?
    /// True when it exists no more; the other fields then say what was last known.
    public let ended: Bool

    public init(
        schoolID: UUID, version: Int64, name: String, timeZone: String, modules: [String],
        contacts: [SchoolContact], isMunicipality: Bool? = nil, municipalityID: UUID? = nil, letterhead: SchoolLetterhead? = nil,
        buildings: [SchoolBuilding]? = nil, code: String? = nil, closedOn: Day? = nil, formerNames: [FormerSchoolName]? = nil,
        outsideGradebook: OutsideGradebook? = nil, isCaterer: Bool? = nil, admissions: [CatererAdmission]? = nil,
        placements: [SchoolPlacement]? = nil, ended: Bool = false
    ) {
        self.placements = placements
        self.isCaterer = isCaterer
        self.admissions = admissions
        self.outsideGradebook = outsideGradebook
        self.code = code
        self.formerNames = formerNames
        self.closedOn = closedOn
        self.schoolID = schoolID
        self.version = version
        self.name = name
        self.timeZone = timeZone
        self.modules = modules
        self.contacts = contacts
        self.isMunicipality = isMunicipality
        self.municipalityID = municipalityID
        self.letterhead = letterhead
        self.buildings = buildings
        self.ended = ended
    }

    public var aggregate: UUID { schoolID }

    public static var example: SchoolChanged {
        SchoolChanged(
            schoolID: Example.school, version: 3, name: "Гимназия № 7", timeZone: "Europe/Moscow",
            modules: ["access", "journal", "meals"],
            contacts: [SchoolContact(question: "Питание", name: "Зоя Петровна Лаптева", phone: "+74950000107")],
            isMunicipality: false, municipalityID: Example.municipality,
            letterhead: SchoolLetterhead(name: "МБОУ «Гимназия № 7»", place: "г. Тверь"),
            buildings: [
                SchoolBuilding(id: Example.school, name: "Основное здание"),
                SchoolBuilding(id: Example.building, name: "Начальная школа", classIDs: [Example.otherClass]),
            ], code: "g7", closedOn: Example.day, formerNames: [FormerSchoolName(name: "Школа № 7", until: Example.moment)],
            outsideGradebook: OutsideGradebook(name: "Моя школа", address: "https://myschool.example/"), isCaterer: false,
            admissions: [CatererAdmission(catererID: Example.caterer, first: Example.day, last: Example.lastDay)],
            placements: [SchoolPlacement(municipalityID: Example.municipality, first: Example.day, last: Example.lastDay)], ended: false)
    }
}

/// A class of a school.
public struct ClassChanged: VersionedEvent {
    public static let name = "identity.class.changed.v1"

    public let classID: UUID
    public let schoolID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let grade: Int
    public let letter: String
    /// True when it exists no more; the other fields then say what was last known.
    public let ended: Bool

    public init(
        classID: UUID, schoolID: UUID, version: Int64, grade: Int, letter: String, ended: Bool = false
    ) {
        self.classID = classID
        self.schoolID = schoolID
        self.version = version
        self.grade = grade
        self.letter = letter
        self.ended = ended
    }

    public var aggregate: UUID { classID }

    public static var example: ClassChanged {
        ClassChanged(
            classID: Example.schoolClass, schoolID: Example.school, version: 2, grade: 7, letter: "Б", ended: false)
    }
}

/// The number by which the lists of one school name a person. Another school may have the same number for somebody else.
public struct ListNumber: Codable, Sendable, Hashable {
    public let schoolID: UUID
    public let number: String

    public init(schoolID: UUID, number: String) {
        self.schoolID = schoolID
        self.number = number
    }
}

/// A person by name. Only services whose pages must show names hear it; Ledger never does.
public struct PersonChanged: VersionedEvent {
    public static let name = "identity.person.changed.v1"

    public let personID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let name: PersonName
    public let gender: Gender
    public let accent: Accent
    /// The number by which the school’s lists name the person.
    public let rosterNumber: String?
    /// His number at each school. At a school that is not among them, `rosterNumber` holds.
    public let listNumbers: [ListNumber]?
    public let schoolID: UUID?
    /// A pupil’s class.
    public let classID: UUID?
    public let isPupil: Bool
    /// Whether he has a login of his own; nil in messages from before it was said.
    public let isRegistered: Bool?
    /// Of a pupil only, for the class journal; no service but Journal keeps it.
    public let birthDate: Day?
    /// True when it exists no more; the other fields then say what was last known.
    public let ended: Bool

    public init(
        personID: UUID, version: Int64, name: PersonName, gender: Gender, accent: Accent,
        rosterNumber: String? = nil, listNumbers: [ListNumber]? = nil, schoolID: UUID? = nil, classID: UUID? = nil, isPupil: Bool,
        isRegistered: Bool? = nil, birthDate: Day? = nil, ended: Bool = false
    ) {
        self.personID = personID
        self.version = version
        self.name = name
        self.gender = gender
        self.accent = accent
        self.rosterNumber = rosterNumber
        self.listNumbers = listNumbers
        self.schoolID = schoolID
        self.classID = classID
        self.isPupil = isPupil
        self.isRegistered = isRegistered
        self.birthDate = birthDate
        self.ended = ended
    }

    public var aggregate: UUID { personID }

    public static var example: PersonChanged {
        PersonChanged(
            personID: Example.child, version: 5,
            name: PersonName(surname: "Ветрова", given: "Анна", patronymic: "Михайловна"), gender: .female,
            accent: .sea, rosterNumber: "У-0714", listNumbers: [ListNumber(schoolID: Example.school, number: "У-0714")],
            schoolID: Example.school, classID: Example.schoolClass, isPupil: true,
            isRegistered: true, birthDate: Example.day - 4_800, ended: false)
    }
}

/// A role in a school; over one class, if it names one.
public struct RoleHeld: Codable, Sendable, Hashable {
    public let schoolID: UUID
    public let role: Role
    public let classID: UUID?

    public init(
        schoolID: UUID, role: Role, classID: UUID? = nil
    ) {
        self.schoolID = schoolID
        self.role = role
        self.classID = classID
    }
}

/// What a guardian may see of a child, and how long.
public struct Guardianship: Codable, Sendable, Hashable {
    /// The topics that every version knows. A reader refuses the whole message for another word among them, so this list never grows.
    private enum CommonTopic: String, DescribedEnum {
        case diary, attendance, meals, money, messages, portfolio, certificate
    }

    private enum CodingKeys: String, CodingKey {
        case commonTopics = "topics"
        case childID, furtherTopics, isPrimary, until, isLegal
    }

    public let childID: UUID
    private let commonTopics: [CommonTopic]
    /// All other topics; a reader passes over those that he does not know. Nil in messages from before it was said.
    private let furtherTopics: [String]?
    /// The first of those who answer for the child, whom lists and contracts name first; he may do no more than the others.
    public let isPrimary: Bool
    /// The last day on which the grant holds; without one it holds until it is changed.
    public let until: Day?
    /// Whether the school has named him, in its lists or by a guardian's code; an adult whom a guardian let in is not (ID-30).
    /// Nil in messages from before it was said.
    public let isLegal: Bool?

    public init(
        childID: UUID, topics: [Topic], isPrimary: Bool, until: Day? = nil, isLegal: Bool? = nil
    ) {
        self.childID = childID
        commonTopics = topics.compactMap { CommonTopic(rawValue: $0.rawValue) }
        furtherTopics = topics.map(\.rawValue).filter { CommonTopic(rawValue: $0) == nil }
        self.isPrimary = isPrimary
        self.until = until
        self.isLegal = isLegal
    }

    /// What the grant covers. Where nothing is said of remarks, parents have them with the diary, and nobody else has.
    public var topics: [Topic] {
        let further = furtherTopics ?? (answersByLaw && commonTopics.contains(.diary) ? [Topic.remarks.rawValue] : [])
        return (commonTopics.map(\.rawValue) + further).compactMap(Topic.init(rawValue:))
    }

    /// Whether he answers for the child by law. Where it was not said, only of the first guardian it is certain: nobody whom a
    /// family let in is ever that.
    public var answersByLaw: Bool { isLegal ?? isPrimary }
}

/// How to reach a person. Only Notifier hears it.
public struct ContactChanged: VersionedEvent {
    public static let name = "identity.contact.changed.v1"

    public let personID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let email: String?
    /// Its owner has confirmed it by a letter: recovery may go to it (ID-15).
    public let emailConfirmed: Bool
    /// The school has it from the family's application (AX-07): letters may go to it before it is confirmed.
    public let emailFromSchool: Bool?
    /// Entered and not confirmed yet: nothing goes there but the letter that asks for it.
    public let newEmail: String?
    /// +7 and ten digits.
    public let phone: String?
    /// “ru” or “en”.
    public let language: String
    /// What stands under the messages he writes (MS-08), in one to three lines.
    public let signature: String?
    /// True when it exists no more; the other fields then say what was last known.
    public let ended: Bool

    public init(
        personID: UUID, version: Int64, email: String? = nil, emailConfirmed: Bool, emailFromSchool: Bool? = nil,
        newEmail: String? = nil, phone: String? = nil, language: String, signature: String? = nil, ended: Bool = false
    ) {
        self.personID = personID
        self.version = version
        self.email = email
        self.emailConfirmed = emailConfirmed
        self.emailFromSchool = emailFromSchool
        self.newEmail = newEmail
        self.phone = phone
        self.language = language
        self.signature = signature
        self.ended = ended
    }

    public var aggregate: UUID { personID }

    public static var example: ContactChanged {
        ContactChanged(
            personID: Example.guardian, version: 2, email: "vetrova@example.org", emailConfirmed: true,
            emailFromSchool: false, newEmail: "o.vetrova@example.org", phone: "+79990000714", language: "ru", signature: "О. И. Ветрова, мама Анны", ended: false)
    }
}

/// A public key with which the others check tokens by themselves; it travels a day before its first use.
public struct SigningKeyChanged: VersionedEvent {
    public static let name = "identity.signing-key.changed.v1"

    public let keyID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    /// “ES256”.
    public let algorithm: String
    /// PEM.
    public let publicKey: String
    public let validFrom: Date
    public let validUntil: Date
    /// True when it exists no more; the other fields then say what was last known.
    public let ended: Bool

    public init(
        keyID: UUID, version: Int64, algorithm: String, publicKey: String, validFrom: Date, validUntil: Date,
        ended: Bool = false
    ) {
        self.keyID = keyID
        self.version = version
        self.algorithm = algorithm
        self.publicKey = publicKey
        self.validFrom = validFrom
        self.validUntil = validUntil
        self.ended = ended
    }

    public var aggregate: UUID { keyID }

    public static var example: SigningKeyChanged {
        SigningKeyChanged(
            keyID: Example.key, version: 1, algorithm: "ES256",
            publicKey: "-----BEGIN PUBLIC KEY-----\nMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE\n-----END PUBLIC KEY-----\n",
            validFrom: Example.moment, validUntil: Example.later, ended: false)
    }
}

/// A session was signed out or revoked: its tokens are worth nothing any more.
public struct SessionEnded: Event {
    public static let name = "identity.session.ended.v1"

    public let sessionID: UUID
    public let personID: UUID
    public let at: Date
    /// Whether the person, who keeps his account, did not sign out himself; nil from an older Identity.
    public let isUnwanted: Bool?

    public init(
        sessionID: UUID, personID: UUID, at: Date, isUnwanted: Bool? = nil
    ) {
        self.isUnwanted = isUnwanted
        self.sessionID = sessionID
        self.personID = personID
        self.at = at
    }

    public var aggregate: UUID { sessionID }

    public static var example: SessionEnded {
        SessionEnded(
            sessionID: Example.session, personID: Example.guardian, at: Example.moment, isUnwanted: true)
    }
}
