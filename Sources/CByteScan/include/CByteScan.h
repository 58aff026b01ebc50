#pragma once

#include "byte_scan.h"
#include "head_steps.h"
#include "framing_cache.h"
#include "line_run.h"
