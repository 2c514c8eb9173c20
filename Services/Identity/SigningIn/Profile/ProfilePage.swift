import Directory
import Events
import Foundation
import Kernel
import Web

/// «Профиль – Мои данные» (ID-22 to ID-25).
struct ProfilePage: Page {
    static let template = "profile/show"

    struct Child: Encodable, Sendable {
        let id: UUID
        let name: String
        let given: String
        let accent: String
        let place: String
        /// What he may do about the child: no other is shown.
        let links: [ProfileSafety.Link]
        let hasLeft: Bool
    }

    struct Session: Encodable, Sendable {
        let id: UUID
        let browser: String
        let since: String
        let address: String?
        let isThis: Bool
        /// Until when the session lasts, if it is a long one on the user's own phone.
        let ownPhone: String?
    }

    /// The forms that are unfolded when the page opens: those that were refused, or wait for something.
    struct Unfolded: Encodable, Sendable {
        let name, contact, signature, code, password, login: Bool
    }

    let title: String
    let section = "profile"
    /// What has just been saved.
    let done: String?
    var offers: [ReceivedOffer] = []
    /// Who has lately reset his password or second step.
    var resets: [String] = []
    let editsName: Bool
    let fullName: String
    let birthDate: String?
    let place: String?
    let surname: FilledField
    let given: FilledField
    let patronymic: FilledField
    let phone: FilledField
    let email: FilledField
    /// Whether the address counts already (ID-14, ID-15).
    let addressState: String?
    let addressWaits: Bool
    let contactPassword: FilledField
    /// False for whoever only works at a municipality or a caterer.
    let hasMessages: Bool
    /// What stands under one's messages (ID-23).
    let signature: FilledField
    /// Where a guardian chooses when his children's marks come by letter (NT-01, NT-03).
    let letters: String?
    let isGuardian: Bool
    /// Staff add their own children too.
    let addsChildren: Bool
    let children: [Child]
    let leavers: [Child]
    /// Since when he has no access to a child. Neither child nor school is named, as both may have changed since.
    let endedAccess: [String]
    let hasLostRoles: Bool
    let code: FilledField
    let loginName: String
    let current: FilledField
    /// Its value is the hint.
    let newPassword: FilledField
    let repeated: FilledField
    let login: FilledField
    let loginPassword: FilledField
    let isRussian: Bool
    let sessions: [Session]
    let hasOthers: Bool
    let sessionCount: Int
    let safety: ProfileSafety
    let unfolded: Unfolded

    /// - Parameter typed: what a refused form had in its fields.
    init(
        _ visit: Visit, _ profile: OwnProfile, _ safety: ProfileSafety, allowsSigns: Bool, done: String? = nil, typed: [String: String] = [:],
        wrong: [String: FieldMessage] = [:]
    ) {
        func field(_ name: String, _ value: String?) -> FilledField {
            FilledField(value: typed[name] ?? value ?? "", wrong: wrong[name].map(visit.sentence))
        }
        title = visit.tr("Profile")
        self.safety = safety
        self.done = done
        isGuardian = profile.kind == .guardian || !profile.children.isEmpty || !profile.leavers.isEmpty
        addsChildren = profile.kind != .pupil
        hasMessages = visit.menuSections.contains("messages")
        editsName = profile.kind == .guardian || !visit.schools.isEmpty && visit.schools.allSatisfy(\.isPartner)
        fullName = profile.name.full
        birthDate = profile.birthDate.map { visit.format.date($0, thisYear: 0) }
        let places = [profile.className?.description, profile.schoolName].compactMap(\.self)
        place = places.isEmpty ? nil : places.joined(separator: ", ")
        surname = field("surname", profile.name.surname)
        given = field("given", profile.name.given)
        patronymic = field("patronymic", profile.name.patronymic)
        phone = field("phone", profile.phone.map(PhoneNumber.spaced))
        email = field("email", profile.newEmail ?? profile.email)
        addressWaits = profile.newEmail != nil || (profile.email != nil && !profile.isEmailConfirmed)
        if let new = profile.newEmail, let present = profile.email {
            addressState = visit.tr("%@ is not confirmed yet; until then we use %@.", new, present)
        } else if addressWaits {
            addressState = visit.tr("This address is not confirmed yet.")
        } else {
            addressState = profile.email == nil ? nil : visit.tr("This address is confirmed.")
        }
        contactPassword = FilledField(value: "", wrong: wrong["contact-password"].map(visit.sentence))
        signature = field("signature", profile.signature)
        func shown(_ child: OwnProfile.Child) -> Child {
            let links = [
                child.isLegal
                    ? ProfileSafety.Link(title: visit.tr("To another class or school"), address: Routes.address("/identity/children/{child}/transfer", child.id)) : nil,
                child.isLegal && child.topics.contains(.money) && !child.hasLeft
                    ? ProfileSafety.Link(title: visit.tr("Terminal PIN"), address: Routes.address("/identity/children/{child}/pin", child.id)) : nil,
                child.topics.contains(.certificate)
                    ? ProfileSafety.Link(title: visit.tr("Certificate"), address: Routes.address("/journal/children/{child}/certificate", child.id)) : nil,
            ].compactMap(\.self)
            let schoolClass = child.hasLeft ? nil : child.className
            return Child(
                id: child.id, name: child.name.full, given: child.name.given, accent: child.accent,
                place: [schoolClass?.description, child.schoolName].compactMap(\.self).joined(separator: ", "), links: links,
                hasLeft: child.hasLeft)
        }
        (children, leavers) = (profile.children.map(shown), profile.leavers.map(shown))
        endedAccess = profile.accessEndedFrom.map {
            visit.tr("The school has ended your access to a child's data from %@.", visit.format.date($0, thisYear: 0))
        }
        hasLostRoles = profile.hasLostRoles
        let awaitsChild: Bool = profile.children.isEmpty && profile.leavers.isEmpty && profile.accessEndedFrom.isEmpty
        letters = children.isEmpty ? nil : "/notifier/letters"
        code = field("code", nil)
        loginName = profile.login ?? ""
        current = FilledField(value: "", wrong: wrong["current"].map(visit.sentence))
        newPassword = FilledField(
            value: visit.passwordHint(allowsSigns: allowsSigns), wrong: wrong["password"].map(visit.sentence))
        repeated = FilledField(value: "", wrong: wrong["repeated"].map(visit.sentence))
        login = field("login", profile.login)
        loginPassword = FilledField(value: "", wrong: wrong["login-password"].map(visit.sentence))
        isRussian = profile.language == "ru"
        sessions = profile.sessions.map { session in
            let browser = BrowserName(session.agent).text
            return Session(
                id: session.id, browser: browser.isEmpty ? visit.tr("A program") : browser,
                since: visit.tr("last seen %@", visit.format.moment(session.lastSeenAt, now: visit.now)) + ", "
                    + visit.tr("begun %@", visit.format.moment(session.startedAt, now: visit.now)),
                address: session.address.isEmpty ? nil : session.address, isThis: session.id == visit.viewer.sessionID,
                ownPhone: session.ownPhoneUntil.map { visit.tr("my phone, until %@", visit.format.date(visit.zone.day(of: $0))) })
        }
        hasOthers = sessions.contains { !$0.isThis }
        sessionCount = sessions.count
        func isRefused(_ fields: String...) -> Bool { fields.contains { wrong[$0] != nil } }
        unfolded = Unfolded(
            name: isRefused("surname", "given", "patronymic"), contact: addressWaits || isRefused("phone", "email", "contact-password"),
            signature: isRefused("signature"), code: profile.kind == .guardian && awaitsChild || isRefused("code"),
            password: isRefused("current", "password", "repeated"), login: isRefused("login", "login-password"))
    }
}
