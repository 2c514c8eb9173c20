import Directory
import Events
import Foundation
import Kernel

/// What stands around a page: language, navigation, who is signed in, whom to ask.
struct Frame: Sendable {
    struct School: Sendable {
        struct Contact: Sendable {
            let question: String
            let name: String
            let phone: String
            /// The number as a telephone takes it; nil when none is known.
            let telephone: String?
        }

        let name: String
        let contacts: [Contact]
        let hasContacts: Bool
        /// The address of its policy on personal data.
        let policy: String
    }

    /// A terminal's cabinet: the pupil by his code (ID-33), and its large keys.
    struct Kiosk: Sendable {
        let code: String
        let keys: [Signposts.Link]
    }

    /// The language of the templates.
    let texts: Language
    let language: String
    /// The zone of the school's clock, for the one moment that a browser writes itself.
    let zone: String
    let title: String
    let name: String?
    /// The name as it fits above a page: «Ольга Сергеевна» in a family, «В. Н. Сомова» at work.
    let shortName: String?
    /// Nil for whoever is not signed in.
    private(set) var menu: Signposts?
    /// Whether the menu's counters are filled in.
    private(set) var isCounted: Bool = false
    let schools: [School]
    let hasSchools: Bool
    let now: String
    let kiosk: Kiosk?
    /// The pages that a family may keep on its telephone, with spaces between them; nil for everybody else.
    let pocket: String?
    /// The number of the forms on this page, for those that are done once.
    let form: String
    /// Why the page's form does not work yet.
    let holdNotice: String?
    /// Whether the shared assets come from the proxy's common address.
    let sharesAssets: Bool

    /// Released scripts store these sections for use offline, and find their files only under the service's own address.
    private static let selfContained: Set<String> = ["till", "roll-call"]

    init(for visit: Visit, title: String, section: String, shownChild: UUID? = nil) {
        let entries = Navigation.entries(for: visit)
        pocket = Pocket.pages(of: visit.viewer, among: entries)?.joined(separator: " ")
        texts = visit.language
        language = visit.language.rawValue
        zone = visit.zone.identifier
        self.title = title
        name = visit.isSignedIn ? visit.viewer.name : nil
        let child: UUID? = visit.childOfMenu(showing: shownChild)
        let menu = entries.isEmpty ? nil : Signposts(for: visit, entries: entries, section: section, child: child)
        self.menu = menu
        shortName = menu.map { Self.short(visit.viewer, on: $0.side) }
        schools = visit.schools.map { school in
            let contacts = school.contacts.map {
                School.Contact(question: $0.question, name: $0.name, phone: $0.phone, telephone: Self.telephone($0.phone))
            }
            let policy: String = Routes.address("/identity/privacy", query: ["school": school.id])
            return School(name: school.name, contacts: contacts, hasContacts: !contacts.isEmpty, policy: policy)
        }
        hasSchools = !schools.isEmpty
        kiosk = visit.guest.map { guest in
            let keys = KioskPlaces.all.map { place in
                Signposts.Link(
                    key: place.section, title: visit.tr(place.title),
                    address: Routes.address("/identity/kiosk/renewal", query: ["to": ReturnPath(place.address)]),
                    icon: "icons/\(place.icon)", isCurrent: place.section == section)
            }
            return Kiosk(code: guest.code, keys: keys)
        }
        form = UUID.v7(at: visit.now).text
        holdNotice = visit.holdNotice
        sharesAssets = ProxyOffer.assets.isMade(in: visit.head) && !Self.selfContained.contains(section)
        let format = visit.format
        now = visit.tr("Data as of %@.", "\(format.date(visit.today)), \(format.time(visit.now))")
    }

    /// Returns the frame with the counters of its menu filled in; unchanged without counts.
    func showing(_ counts: [UnreadCount]) -> Frame {
        guard !counts.isEmpty, let links = menu?.counted else { return self }
        var frame: Frame = self
        frame.isCounted = true
        for (place, link) in links.enumerated() {
            frame.menu?.counted[place].drawnCount = counts.first { $0.section == link.unread && $0.count >= 1 }
        }
        return frame
    }

    /// Only a name of exactly three words is known to be surname, given name and patronymic.
    private static func short(_ viewer: Viewer, on side: Signposts.Side) -> String {
        let words = viewer.name.split(separator: " ")
        guard words.count == 3 else { return viewer.name }
        if viewer.isPupil { return "\(words[1]) \(words[0])" }
        return side == .family ? "\(words[1]) \(words[2])" : "\(words[1].prefix(1)).\u{a0}\(words[2].prefix(1)).\u{a0}\(words[0])"
    }

    /// Digits and a leading plus, as a telephone dials.
    private static func telephone(_ phone: String) -> String? {
        let digits = phone.filter { $0.isASCII && ($0.isNumber || $0 == "+") }
        return digits.isEmpty ? nil : digits
    }
}
