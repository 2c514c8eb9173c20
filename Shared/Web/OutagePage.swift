import Directory

/// The page that a running service shows in place of one that does not answer, with the reader's sections in other services.
struct OutagePage: Page {
    struct Link: Encodable, Sendable {
        let title: String
        let address: String
        let service: String
    }

    struct Area: Encodable, Sendable {
        let title: String
        let icon: String
        let links: [Link]
    }

    static let template: String = "outage"
    let title: String
    let section: String = ""
    let sentence: String
    /// The address that failed; nil for a form, which a link cannot send again.
    let retry: String?
    /// Whether the reader is unknown and Identity may be able to sign him in.
    let offersSignIn: Bool
    let areas: [Area]

    init(_ failed: FailedRequest, for visit: Visit) {
        let isIdentity: Bool = failed.service == "identity"
        if isIdentity, !visit.isSignedIn {
            title = visit.tr("Signing in is not possible just now")
            sentence = visit.tr("The sign-in service does not answer. It is not about your password. Please try again in a few minutes.")
        } else if isIdentity {
            title = visit.tr("This section is unavailable just now")
            sentence = visit.tr("The sign-in service does not answer. You stay signed in to other sections for up to five minutes.")
        } else {
            title = failed.isHome ? visit.tr("The home page is unavailable just now") : visit.tr("This section is unavailable just now")
            sentence = visit.tr("Please try again in a minute.")
        }
        retry = failed.isForm ? nil : failed.address
        offersSignIn = !isIdentity && !visit.isSignedIn
        areas = Self.areas(without: failed.service, visit)
    }

    /// An employee who is a parent gets both menus, because the link between them may lead to the failed service.
    private static func areas(without service: String, _ visit: Visit) -> [Area] {
        var left: [Menu.Entry] = Navigation.entries(for: visit).filter { !$0.isOutside && FailedRequest.service(of: $0.address) != service }
        let menu: Menu = Menu.shared
        let isFamily: Bool = Signposts.side(for: visit, section: "") == .family
        let first: Menu.Area = Menu.Area(
            key: "", title: "Main sections", icon: "home", sections: ["home", "school"], place: nil, spread: nil)
        let atWork: [Menu.Area] = menu.areasAtWork(among: Navigation.entries(for: visit))
        let plan: [Menu.Area] = isFamily ? menu.areasOfFamilies + atWork : atWork + menu.areasOfFamilies
        return ([first] + plan).compactMap { area in
            let links: [Link] = area.sections.compactMap { section in left.first { $0.section == section } }.map {
                Link(title: visit.tr($0.title), address: $0.address, service: FailedRequest.service(of: $0.address))
            }
            left.removeAll { area.sections.contains($0.section) }
            return links.isEmpty ? nil : Area(title: visit.tr(area.title), icon: "icons/\(area.icon)", links: links)
        }
    }
}
