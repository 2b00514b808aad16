// A made-up NVIDIA driver library with one GPU: what the device plugin asks of NVML, and no more.
#include <string.h>
#include <unistd.h>

enum { SUCCESS = 0, NOT_SUPPORTED = 3, TIMEOUT = 10 };
static int gpu;

static int text(char *to, unsigned size, const char *from) { strncpy(to, from, size); return SUCCESS; }
#define SUCCEEDS(name) int name() { return SUCCESS; }
#define UNSUPPORTED(name) int name() { return NOT_SUPPORTED; }

SUCCEEDS(nvmlInit) SUCCEEDS(nvmlInit_v2) SUCCEEDS(nvmlShutdown)
SUCCEEDS(nvmlEventSetCreate) SUCCEEDS(nvmlEventSetFree) SUCCEEDS(nvmlDeviceRegisterEvents)
UNSUPPORTED(nvmlDeviceGetMigMode) UNSUPPORTED(nvmlDeviceGetMaxMigDeviceCount) UNSUPPORTED(nvmlDeviceGetGpuFabricInfo)
UNSUPPORTED(nvmlDeviceGetNvLinkState) UNSUPPORTED(nvmlDeviceGetAddressingMode)

const char *nvmlErrorString() { return "made up"; }
int nvmlSystemGetDriverVersion(char *to, unsigned size) { return text(to, size, "999.1"); }
int nvmlSystemGetCudaDriverVersion(int *version) { *version = 13000; return SUCCESS; }
int nvmlDeviceGetCount(unsigned *count) { *count = 1; return SUCCESS; }
int nvmlDeviceGetHandleByIndex(unsigned index, void **device) { *device = &gpu; return SUCCESS; }
int nvmlDeviceGetHandleByUUID(const char *uuid, void **device) { *device = &gpu; return SUCCESS; }
int nvmlDeviceGetName(void *device, char *to, unsigned size) { return text(to, size, "Made-up GPU"); }
int nvmlDeviceGetUUID(void *device, char *to, unsigned size) { return text(to, size, "GPU-00000000-0000-0000-0000-000000000001"); }
int nvmlDeviceGetIndex(void *device, unsigned *index) { *index = 0; return SUCCESS; }
int nvmlDeviceGetMinorNumber(void *device, unsigned *minor) { *minor = 0; return SUCCESS; }
int nvmlDeviceIsMigDeviceHandle(void *device, unsigned *is) { *is = 0; return SUCCESS; }
int nvmlDeviceGetMemoryInfo(void *device, unsigned long long *bytes) { bytes[0] = bytes[1] = 1 << 30; return SUCCESS; }
int nvmlDeviceGetCudaComputeCapability(void *device, int *major, int *minor) { *major = 8; *minor = 0; return SUCCESS; }
// both forms of the bus id, at their offsets
int nvmlDeviceGetPciInfo(void *device, char *info) { text(info, 16, "0000:7f:00.0"); return text(info + 36, 32, "00000000:7f:00.0"); }
int nvmlDeviceGetSupportedEventTypes(void *device, unsigned long long *types) { *types = 0; return SUCCESS; }
int nvmlEventSetWait(void *set, void *data, unsigned ms) { usleep(ms * 1000); return TIMEOUT; }
