import Directory
import Events
import Foundation
import Kernel
import Web

/// The staff of the schools that somebody administers, and what else is his to keep there.
struct StaffPage: Page {
    static let template = "staff/index"

    struct Person: Encodable, Sendable {
        let id: UUID
        let name: String
        let roles: String
        let state: String?
        /// The person's page as a teacher; nil for other staff, and for a reader who may not open it.
        let teacherPage: String?
    }

    struct RoleGroup: Encodable, Sendable {
        let key: String
        let title: String
        let count: Int
        let members: [Person]
    }

    struct School: Encodable, Sendable {
        let id: UUID
        let name: String
        let rules: String
        let appoint: String
        let number: Field
        let from: Field
        let role: Field
        let className: Field
        /// All of a small staff.
        var shown: [Person] = []
        /// A larger staff, folded by role.
        var byRole: [RoleGroup] = []
        var isRefused = false
        var offers: [SentOffer] = []
        /// The page of the school's caterers; nil for a reader who admits none.
        var admissions: String?
    }

    /// A refused appointment, as it was typed.
    struct Typed: Sendable {
        let school: UUID
        let number: String
        let from: String
        let role: String
        let className: String
        /// By field, in the reader's language.
        let wrong: [String: String]
    }

    let title: String
    let section = "staff"
    let schools: [School]

    /// The most people that are listed without folds.
    private static let mostShown = 15

    init(
        _ visit: Visit, _ schools: [(rules: SchoolRules, staff: [StaffMember], roles: [Role])], links: StaffLinks,
        offers: [RoleOffer] = [], admitting: [UUID] = [], typed: Typed? = nil
    ) {
        title = visit.tr("Staff")
        self.schools = schools.map { rules, staff, roles in
            let typed = typed.flatMap { $0.school == rules.id ? $0 : nil }
            var school = School(
                id: rules.id, name: rules.name,
                rules: rules.needsSecondFactor
                    ? visit.tr("The second step is required of who handles money or people.")
                    : visit.tr("The second step is everybody's own choice."),
                appoint: Routes.address("/identity/schools/{school}/appointment", rules.id),
                number: .text(
                    "number", visit.tr("Number in the lists"), value: typed?.number ?? "",
                    hint: visit.tr("A parent of this school gets the role at once. Somebody of another school gets an offer.")
                        + " " + visit.tr("That school finds the number under the person's name on «Staff»."),
                    wrong: typed?.wrong["number"], autocomplete: "off", most: 40, isRequired: true, id: "number-\(rules.id.text)"),
                from: .text(
                    "from", visit.tr("The person's school, if it is another one"), value: typed?.from ?? "",
                    hint: visit.tr("Its name or a part of it. Every school has numbers of its own."), wrong: typed?.wrong["from"],
                    autocomplete: "off", most: 200, id: "from-\(rules.id.text)"),
                role: .choice(
                    "role", visit.tr("Role"),
                    roles.map { .init($0.rawValue, visit.tr($0.english), isChosen: typed?.role == $0.rawValue) },
                    wrong: typed?.wrong["role"], id: "role-\(rules.id.text)"),
                className: .text(
                    "class", visit.tr("Class, for a class teacher or tutor"), value: typed?.className ?? "",
                    wrong: typed?.wrong["class"], placeholder: "7Б", most: 10, id: "class-\(rules.id.text)"))
            school.offers = offers.filter { $0.schoolID == rules.id }.map { SentOffer(visit, $0, givable: roles) }
            if admitting.contains(rules.id) { school.admissions = Routes.address("/identity/schools/{school}/admissions", rules.id) }
            school.isRefused = typed != nil
            let people: [Person] = staff.map { member in
                let missing = !member.hasSecondFactor && member.roles.contains { rules.secondStep.roles.contains($0.role) }
                return Person(
                    id: member.id, name: member.name.full,
                    roles: visit.roles(member.roles),
                    state: member.isRegistered ? missing ? visit.tr("no second step yet") : nil : visit.tr("not registered"),
                    teacherPage: member.roles.contains { Permission.enterLessons.roles[$0.role] != nil }
                        ? links.teacher(member.id, at: rules.id) : nil)
            }
            guard people.count > Self.mostShown else {
                school.shown = people
                return school
            }
            school.byRole = Role.allCases.compactMap { role in
                let members = zip(staff, people).filter { $0.0.roles.contains { $0.role == role } }.map(\.1)
                return members.isEmpty ? nil : RoleGroup(key: role.rawValue, title: visit.tr(role.english), count: members.count, members: members)
            }
            return school
        }
    }
}

/// The roles of one person at the schools that the reader administers. Of other schools it says only that there are some.
struct RolesPage: Page {
    static let template = "staff/roles"

    struct Held: Encodable, Sendable {
        let id: UUID
        let what: String
        let source: String
        let question: Confirmation?
    }

    struct Place: Encodable, Sendable {
        let school: String
        let roles: [Held]
    }

    let title: String
    let section = "staff"
    let id: UUID
    let name: String
    /// The number by which another school offers him a role.
    let number: String?
    let places: [Place]
    let hasNone: Bool
    let worksElsewhere: Bool
    let offers: [SentOffer]
    /// Why nothing can be given; nil when it can.
    let refusal: String?
    let mayGive: Bool
    let school: Field
    let role: Field
    let className: Field
    let subject: Field

    init(
        _ visit: Visit, _ card: PersonCard, _ all: [HeldRole], schools: [(rules: SchoolRules, appointment: Appointment)],
        offers: [RoleOffer] = [], typed: FormReader? = nil, wrong: [String: String] = [:]
    ) {
        title = visit.tr("Roles: %@", card.name.full)
        id = card.id
        name = card.name.full
        number = card.rosterNumber
        let held = all.filter { role in schools.contains { $0.rules.id == role.schoolID } }
        worksElsewhere = held.count < all.count
        var names: [String] = []
        for role in held where !names.contains(role.schoolName) { names.append(role.schoolName) }
        places = names.map { name in
            Place(
                school: name,
                roles: held.filter { $0.schoolName == name }.map { role in
                    let may = schools.contains { $0.rules.id == role.schoolID && $0.appointment.refusal(of: role.role) == nil }
                    let what = visit.role(role)
                    return Held(
                        id: role.id, what: what,
                        source: role.isAppointed ? visit.tr("given on this page") : visit.tr("from the school's lists"),
                        question: may
                            ? Confirmation(
                                id: "take-\(role.id.text)", button: visit.tr("Take away"), heading: what,
                                sentence: visit.tr("What the role opens is closed at once; the next import of the lists does not give it back."),
                                action: Routes.address("/identity/roles/{role}/end", role.id), decision: visit.tr("Take the role away")) : nil)
                })
        }
        self.offers = schools.flatMap { rules, appointment in
            offers.filter { $0.schoolID == rules.id }.map { SentOffer(visit, $0, givable: appointment.roles) }
        }
        hasNone = all.isEmpty
        let givable = Role.ofSchools.filter { role in schools.contains { $0.appointment.refusal(of: role) == nil } }
        mayGive = !givable.isEmpty && card.kind != .pupil
        refusal = mayGive
            ? nil : card.kind == .pupil ? visit.tr(AppointmentRefused.pupil.text) : visit.tr(AppointmentRefused.oneself.text)
        school = .choice(
            "school", visit.tr("School"),
            schools.map { .init($0.rules.id.text, $0.rules.name, isChosen: typed?[RoleInputs.school] == $0.rules.id) },
            wrong: wrong["school"])
        role = .choice(
            "role", visit.tr("Role"),
            givable.map { .init($0.rawValue, visit.tr($0.english), isChosen: typed?[RoleInputs.role] == $0) },
            wrong: wrong["role"])
        className = .text(
            "class", visit.tr("Class, for a class teacher or tutor"), value: typed?[RoleInputs.className] ?? "",
            wrong: wrong["class"], placeholder: "7Б", most: 10)
        subject = .text(
            "subject", visit.tr("Subject, for a teacher"), value: typed?[RoleInputs.subject] ?? "",
            wrong: wrong["subject"], most: 80
        ).askingAboutSpelling
    }
}

/// The rules of one school about signing in.
struct SchoolRulesPage: Page {
    static let template = "staff/rules"
    let title: String
    let section: String
    let school: String
    let address: String
    let back: String
    let isMunicipality: Bool
    let isCaterer: Bool
    let needsSecondFactor: Bool
    let isNarrow: Bool
    let allowsPasswordSigns: Bool
    let allowsOwnPhones: Bool
    let without: String
    let done: String?

    init(_ visit: Visit, _ rules: SchoolRules, partner: PartnerKind?, without: Int, done: Bool) {
        title = visit.tr("Rules for signing in")
        school = rules.name
        section = partner?.section ?? "staff"
        address = partner?.rules(at: rules.id) ?? Routes.address("/identity/schools/{school}/rules", rules.id)
        back = partner?.staffPage ?? "/identity/staff"
        isMunicipality = partner == .municipality
        isCaterer = partner == .caterer
        isNarrow = rules.secondStep == .narrow
        needsSecondFactor = rules.needsSecondFactor
        allowsPasswordSigns = rules.allowsPasswordSigns
        allowsOwnPhones = rules.allowsOwnPhones
        self.without = visit.trn(without, "%d person would have to set it up.", "%d people would have to set it up.")
        self.done = done ? visit.tr("The rules are saved.") : nil
    }
}

extension Visit {
    /// «class teacher, 7 «Б»», «subject teacher, Физика».
    func role(_ held: HeldRole) -> String {
        [tr(held.role.english), held.className?.description, held.subject].compactMap(\.self).joined(separator: ", ")
    }

    /// Lists a person's roles. A subject that he holds as a subject teacher is not repeated beside another role.
    func roles(_ all: [HeldRole]) -> String {
        let taught: Set<String?> = Set(all.filter { $0.role == .subjectTeacher }.map(\.subject))
        return all.map { (held: HeldRole) -> String in
            guard held.role != .subjectTeacher, taught.contains(held.subject) else { return role(held) }
            return [tr(held.role.english), held.className?.description].compactMap(\.self).joined(separator: ", ")
        }.joined(separator: "; ")
    }
}
