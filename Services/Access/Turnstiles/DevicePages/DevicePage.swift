import Directory
import Foundation
import Kernel
import Postgres
import Web

/// One device for its installer: what it has sent, how far its list is, how it connects, and its settings.
struct DevicePage: Page {
    struct Message: Encodable, Sendable, Equatable {
        let time: String
        let kind: String
        /// The start of the message's text; erased after a day.
        let body: String
        let fault: String?
    }

    static let template = "devices/device"
    let title: String
    let section = "devices"
    let address: String
    let back: String
    let name: String
    let make: String
    let seen: String
    let warnings: [Tag]
    let done: String?
    /// Whether `connection` holds a new password, which is shown this once.
    let isPasswordNew: Bool
    let connection: Connection
    /// Sentences on the delivery of the device's allow-list; empty for a device that needs none.
    let list: [String]
    let reader: ReaderForm.Shown
    let messages: [Message]
    let earlier: [Message]
    let settings: DeviceInputs.Shown
    let isRefused: Bool
    let renew: Confirmation
    let retire: Confirmation
}

extension DevicePage {
    /// How many messages are shown expanded; the others are collapsed.
    private static let openMessages = 4

    /// Puts the notes of one batch together: it has one for each fault of each portion.
    private static func byMessage(_ notes: [DeviceMessage]) -> [[DeviceMessage]] {
        notes.reduce(into: []) { groups, note in
            if note.isBatch, let last = groups.last?.last, last.isBatch, last.receivedAt == note.receivedAt {
                groups[groups.count - 1].append(note)
            } else {
                groups.append([note])
            }
        }
    }

    /// - Parameter notice: what has just been done.
    init(
        for visit: Visit, _ desk: DeviceDesk, errors: FieldErrors = FieldErrors(), password: String? = nil, notice: String? = nil
    ) async throws {
        let id = try visit.uuid("device")
        let now = visit.now
        let sent = try await FormRenderer(for: visit, errors: errors)
        // When the reader's form comes back, the settings show what is stored.
        let form = errors[ReaderForm.number] == nil ? sent : FormRenderer(for: visit, typed: nil)
        let read = try await desk.database.read { tx in
            guard let device = try Device.device(id, in: tx), !device.isEnded else { throw Problem.notFound }
            let list = try AllowList.state(of: device, in: tx)
            let school = device.schoolID
            var holders: [UUID: Reader] = [:]
            if let list, try Directory.schools(of: visit.viewer, .manageCards, in: tx).map(\.id).contains(school) {
                let named = list.alike + list.tooShort + list.doubtful
                holders = try Reader.these(named.map(\.personID), at: school, in: tx)
            }
            return (
                device: device, others: try Device.all(of: device.schoolID, in: tx),
                health: try DeviceHealth.all(of: device.schoolID, at: now, in: tx)[id],
                messages: try DeviceMessage.last(of: device, in: tx), progress: try WaitingBatch.progress(of: id, in: tx),
                list: list, holders: holders, school: try Directory.school(school, in: tx)
            )
        }
        let device = read.device
        title = device.place
        address = Routes.address("/access/devices/{device}", id)
        back = Routes.address("/access/schools/{school}/devices", device.schoolID)
        name = device.ownName
        make = visit.title(of: device.settings.make)
        seen = visit.lastHeard(read.health)
        let progress: String? = read.progress.map { visit.tr("recording a batch: %@ of %@", "\($0.recorded)", "\($0.all)") }
        let states: [Tag] = [progress, visit.clock(of: device)].compactMap { $0.map(Tag.wait) }
        warnings = visit.warnings(about: device, read.health, among: read.others) + states
        isPasswordNew = password != nil
        connection = Connection(of: device, password: password, desk.addresses, desk.broker, visit)
        if device.settings.getsNoCards {
            list = [visit.tr("Cards given here do not open it. In its settings, tick that it keeps the list.")]
        } else {
            list = device.settings.keepsList ? visit.sentences(about: read.list, holders: read.holders) : []
        }
        reader = ReaderForm.shown(for: device, in: sent)
        var saved: [String] = [visit.tr("The settings are saved."), reader.state]
        if device.settings.keepsList { saved.append(visit.tr("Look again in a minute, to see whether the list leaves cards out.")) }
        done = notice ?? (visit.isAsked(.saved) ? saved.joined(separator: " ") : nil)
        let notes: [[DeviceMessage]] = Self.byMessage(read.messages)
        let all = notes.map { visit.shown($0, of: device) }
        // Signs of life come so often that only the last of them is shown unfolded.
        var kinds: Set<DeviceMessage.Kind> = []
        let open = notes.indices.filter { index in
            let message = notes[index][0]
            return message.fault != nil || message.kind == .reading || message.kind == .question || kinds.insert(message.kind).inserted
        }.prefix(Self.openMessages)
        messages = open.map { all[$0] }
        earlier = all.indices.filter { !open.contains($0) }.map { all[$0] }
        settings = DeviceDesk.inputs.shown(device, of: device.settings.make, among: read.others, at: read.school, in: form)
        isRefused = form.typed != nil
        renew = Confirmation(
            id: "renew", button: visit.tr("New password"), heading: visit.tr("Give %@ a new password?", device.ownName),
            sentence: visit.tr("The old one stops working, and the device is cut off until the new one is typed into it."),
            action: Routes.address("/access/devices/{device}/password", id), decision: visit.tr("Change the password"))
        retire = visit.retirement(of: device)
    }
}
