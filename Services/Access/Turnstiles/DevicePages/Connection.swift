import Foundation
import Kernel
import Web

/// What an installer types into a device, and commands that try it out.
struct Connection: Encodable, Sendable, Equatable {
    struct Fact: Encodable, Sendable, Equatable {
        let label: String
        let value: String
    }

    var facts: [Fact] = []
    /// Shell commands, each of which sends one test reading of an unassigned card.
    var commands: [String] = []
    var notes: [String] = []
    /// The shell command that prints the card list of a device that keeps one.
    var listCommand: String?
    /// The device's lines for the configuration file of a standalone bridge.
    var bridgeLines: String?

    /// - Parameter password: right after it was made; otherwise the commands take it from the variable `PASSWORD`.
    init(of device: Device, password: String?, _ addresses: DeviceAddresses, _ broker: BrokerPlace, _ visit: Visit) {
        if device.settings.make == .own {
            describeBroker(device, password, addresses, broker, visit)
        } else {
            describeBridge(device, password, addresses.bridge, visit)
            bridgeLines = BridgeFile.lines(of: device, password: password, at: broker)
        }
    }

    /// Returns complete `mosquitto_pub` and `amqp-publish` commands that send a test reading as the device.
    static func commands(for device: Device, password: String?, _ addresses: DeviceAddresses, _ broker: BrokerPlace) -> [String] {
        let mqtt = addresses.mqtt
        let amqp = addresses.amqp
        let secret = password ?? #""$PASSWORD""#
        let width = device.settings.cards.bits ?? 40
        let card = device.settings.cards.write(CardNumber(value: .max, mask: ~(UInt64.max << max(40, width)))) ?? "FFFFFF"
        let body = #"'{"at":"'$(date -Iseconds)'","card":"\#(card)","direction":"in"}'"#
        let user = broker.mqttUser(device.brokerUser) ?? device.brokerUser
        let first = [
            "mosquitto_pub -h \(quoted(mqtt.host)) -p \(mqtt.port)", mqtt.usesTLS ? "--capath /etc/ssl/certs" : nil,
            "-u \(quoted(user)) -P \(secret) -q 1 -t device/\(device.name)/reading -m \(body)",
        ]
        // `amqp-publish` speaks TLS only when it is given a URL. A password has only letters and digits.
        let login: String = "\(amqp.usesTLS ? "amqps" : "amqp")://\(encoded(device.brokerUser)):\(secret)"
        let second = [
            "amqp-publish --url \(login)@\(quoted(amqp.host)):\(amqp.port)/\(encoded(broker.virtualHost))",
            amqp.usesTLS ? "--cacert /etc/ssl/certs/ca-certificates.crt" : nil,
            "-e \(broker.prefix)school.edge -r device.\(device.name).reading -p -b \(body)",
        ]
        return [first, second].map { $0.compactMap(\.self).joined(separator: " ") }
    }

    /// Returns the command that subscribes as the device, asks for its whole card list and prints what comes within 20 seconds.
    static func listCommand(for device: Device, password: String?, _ addresses: DeviceAddresses, _ broker: BrokerPlace) -> String {
        let mqtt: DeviceAddresses.Listener = addresses.mqtt
        let listener: GateListener = GateListener(of: device.name, at: broker)
        func signIn(as user: String) -> String {
            "-h \(quoted(mqtt.host)) -p \(mqtt.port)\(mqtt.usesTLS ? " --capath /etc/ssl/certs" : "") -u \(quoted(user)) -P "
                + (password ?? #""$PASSWORD""#) + " -q 1"
        }
        let own: String = broker.mqttUser(device.brokerUser) ?? device.brokerUser
        return "(sleep 1; mosquitto_pub \(signIn(as: own)) -t device/\(device.name)/status -m '{\"list\":0}') & "
            + "mosquitto_sub \(signIn(as: listener.mqttUser ?? listener.user)) -i \(quoted(listener.user))"
            + " -t gate/\(device.name)/list -W 20"
    }

    private static func encoded(_ part: String) -> String { part.percentEncoded(keeping: "-._") }

    private static func quoted(_ word: String) -> String {
        word.wholeMatch(of: /[A-Za-z0-9.:_\/-]+/) != nil ? word : "'" + word.replacing("'", with: #"'\''"#) + "'"
    }

    private mutating func add(_ label: String, _ value: String?) {
        if let value { facts.append(Fact(label: label, value: value)) }
    }

    private mutating func describeBroker(
        _ device: Device, _ password: String?, _ addresses: DeviceAddresses, _ broker: BrokerPlace, _ visit: Visit
    ) {
        func address(_ listener: DeviceAddresses.Listener) -> String {
            "\(listener.host):\(listener.port)" + (listener.usesTLS ? ", TLS" : "")
        }
        add(visit.tr("User name"), device.brokerUser)
        add(visit.tr("Password"), password)
        add("MQTT 3.1.1", address(addresses.mqtt))
        add(visit.tr("User over MQTT"), broker.mqttUser(device.brokerUser))
        add(visit.tr("Topic of readings"), "device/\(device.name)/reading, QoS 1")
        add("AMQP", address(addresses.amqp))
        add(visit.tr("Virtual host"), broker.virtualHost == "/" ? nil : broker.virtualHost)
        add(visit.tr("Exchange and key"), "\(broker.prefix)school.edge, device.\(device.name).reading")
        if device.settings.keepsList || device.settings.asksOnline {
            let listener = GateListener(of: device.name, at: broker)
            add(visit.tr("User that subscribes, with the same password"), listener.user)
            add(visit.tr("Its name over MQTT"), listener.mqttUser)
            add(visit.tr("Its MQTT client identifier or AMQP queue"), listener.user)
            add(visit.tr("Its topic or binding key"), "\(listener.mqttTopic), \(listener.bindingKey)")
        }
        commands = Self.commands(for: device, password: password, addresses, broker)
        if device.settings.keepsList { listCommand = Self.listCommand(for: device, password: password, addresses, broker) }
        notes = [visit.tr("Each of these commands sends a card that is nobody's. It appears among the device's last messages.")]
        if password == nil { notes.append(visit.tr("First put the device's password into the variable PASSWORD.")) }
    }

    private mutating func describeBridge(_ device: Device, _ password: String?, _ bridge: String?, _ visit: Visit) {
        let settings = device.settings
        let base = bridge ?? "http://" + visit.tr("BRIDGE:PORT")
        if bridge == nil, settings.make != .perco {
            notes.append(visit.tr("This server runs no bridge. Write the address of the bridge that runs beside the gates."))
        }
        switch settings.make {
        case .own: break
        case .ironLogic:
            add(visit.tr("Mode of the controller"), "WEB-JSON")
            add(visit.tr("Address of the server"), base + "/ironlogic")
            add(visit.tr("User name"), device.name)
            add(visit.tr("Password"), password)
            add(
                visit.tr("Address, if it has no fields for name and password"),
                "\(base)/ironlogic?key=\(device.name).\(password ?? visit.tr("PASSWORD"))")
        case .sigur:
            add(visit.tr("Address for decisions"), settings.asksOnline ? base + "/sigur/decision" : nil)
            add(visit.tr("Address for passages"), base + "/sigur/passages")
            add(visit.tr("Access point"), settings.serial)
            add(visit.tr("User name"), settings.server ?? device.name)
            add(visit.tr("Password"), settings.server == nil ? password : nil)
            if let server = settings.server { notes.append(visit.tr("The Sigur server signs in with the password of %@.", server)) }
        case .zkTeco:
            let parts = bridge.flatMap(URLComponents.init(string:))
            add(visit.tr("Mode of the controller"), "ADMS (Cloud Server)")
            add(visit.tr("Device type"), "T&A PUSH")
            add(visit.tr("Address of the server"), parts?.host ?? base)
            add(visit.tr("Port"), parts.map { "\($0.port ?? ($0.scheme == "https" ? 443 : 80))" })
            add("HTTPS", parts.map { $0.scheme == "https" ? visit.tr("switched on") : visit.tr("switched off") })
            add(visit.tr("Serial number"), settings.serial)
            notes.append(visit.tr("The terminal has no password: it is known by its serial number and its address."))
        case .perco:
            add(visit.tr("Device number in PERCo-Web"), settings.serial)
            notes.append(visit.tr("A bridge beside the gates reads the passages from PERCo-Web. Copy the lines below into its file."))
            notes.append(visit.tr("Zvonok writes nothing to PERCo-Web: issue and block cards there too."))
        }
        if [.zkTeco, .perco].contains(settings.make) || settings.server != nil {
            add(visit.tr("Password for a bridge beside the gates"), password)
        }
    }
}
